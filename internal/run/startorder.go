package run

import (
	"fmt"
	"slices"
	"time"

	"distsim/checker"
	"distsim/internal/evidence"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

const (
	orderPoll = sim.Time(10 * time.Millisecond)

	// headStart is for how long others wait for a server that has started, but has opened no port. On a real machine
	// they would take about that long to start, and here computing takes no time.
	headStart = time.Second
)

// order is how far the services of settings.Facts.Order have got.
type order struct {
	w        *sim.World
	services []settings.Service
	started  []bool
	healthy  map[uint32]bool // the servers that have been so
	checked  map[uint32]bool // likewise, for settings.Need.Checked
}

// startInOrder starts each service once those that it needs are ready. It reports whether the run goes on.
func (t *attempt) startInOrder() bool {
	w, world := t.world, t.world.Internals()
	services := t.facts().Order
	o := order{w: w, services: services, started: make([]bool, len(services)), healthy: map[uint32]bool{}, checked: map[uint32]bool{}}
	if len(services) == 0 {
		return true
	}
	for since := w.Now(); slices.Contains(o.started, false); {
		i := o.next()
		if i < 0 && w.Now() >= since+o.patience() {
			t.reportUnhealthy(&o)
			return false
		}
		if i < 0 {
			if !w.RunUntil(w.Now() + orderPoll) {
				return false
			}
			continue
		}
		for _, id := range services[i].Servers {
			world.StartServer(id)
		}
		if job := services[i].Job; job != nil && !t.runSetup(job, services[i].Attempts) {
			return false
		}
		o.started[i] = true
		since = w.Now()
	}
	t.Find(checker.Result{Property: SetupProperty, Verdict: checker.Holds})
	return true
}

// next is the index of a service that can start, or -1. Servers come first, and a job waits for all that have started.
func (o *order) next() int {
	job, settled := -1, true
	for i, s := range o.services {
		switch {
		case o.started[i]:
			settled = settled && o.met(settings.Need{Service: i})
		case o.unmet(i) != nil:
		case s.Job == nil:
			return i
		case job < 0:
			job = i
		}
	}
	if !settled {
		return -1
	}
	return job
}

// patience is the longest that a service may take for which another waits.
func (o *order) patience() sim.Time {
	longest := setupRetries
	for _, s := range o.services {
		for _, need := range s.Needs {
			if o.started[need.Service] && !o.met(need) {
				longest = max(longest, sim.Time(o.services[need.Service].Patience))
			}
		}
	}
	return longest
}

// unmet is the first need for which a service still waits, or nil.
func (o *order) unmet(service int) *settings.Need {
	needs := o.services[service].Needs
	for i := range needs {
		if !o.met(needs[i]) {
			return &needs[i]
		}
	}
	return nil
}

func (o *order) met(need settings.Need) bool {
	return o.started[need.Service] && o.lagging(need) < 0
}

// lagging is the index of the first server that does not meet a need, or -1.
func (o *order) lagging(need settings.Need) int {
	return slices.IndexFunc(o.services[need.Service].Servers, func(id uint32) bool {
		if need.Checked && !o.hasShown(id, "healthy", o.checked) {
			return true
		}
		return !o.hasShown(id, "ready", o.healthy) && (need.Healthy || !o.hadHeadStart(id))
	})
}

// hasShown reports whether a server has had 1 in a field of its view, and remembers that.
func (o *order) hasShown(id uint32, field string, seen map[uint32]bool) bool {
	if !seen[id] && o.w.Up(sim.NodeID(id)) {
		seen[id] = o.w.PeekAt(sim.NodeID(id), field).Int == 1
	}
	return seen[id]
}

func (o *order) hadHeadStart(id uint32) bool {
	m := o.w.Internals().Guest(id)
	return m == nil || len(m.Boots) > 0 && (isReady(o.w, sim.NodeID(id)) || time.Duration(o.w.Now()) >= m.Boots[0]+headStart)
}

// reportUnhealthy names a server that has started, and keeps others waiting.
func (t *attempt) reportUnhealthy(o *order) {
	v := sim.Violation{Property: SetupProperty, Stalled: true, Headline: "a service never becomes healthy"}
	for i, s := range o.services {
		need := o.unmet(i)
		if o.started[i] || need == nil || !o.started[need.Service] {
			continue
		}
		id := sim.NodeID(o.services[need.Service].Servers[o.lagging(*need)])
		v.Nodes = []sim.NodeID{id}
		v.Detail = fmt.Sprintf("%s waits for %v, which has not become healthy in %v, without any fault", s.Name, id, time.Duration(o.patience()))
		v.Evidence = evidence.Symptomf("%s waits for %v, which has not become healthy in …, without any fault", s.Name, id)
		if o.w.Up(id) && o.w.PeekAt(id, "health").Text != "" {
			v.Detail += "; its health check ends with " + o.w.PeekAt(id, "health").Text
		} else if m := o.w.Internals().Guest(uint32(id)); m != nil && m.Completed {
			v.Detail += "; it has exited with status 0"
		}
		break
	}
	if looping := t.looping(0); len(looping) > 0 {
		v.Detail += "; " + t.describeLoops(looping, 0)
		v.Evidence.Exits = lastExits(looping)
	}
	o.w.Report(v)
}
