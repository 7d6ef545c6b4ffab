package run

import (
	"fmt"
	"slices"
	"time"

	"distsim/checker"
	"distsim/internal/evidence"
	"distsim/internal/startup"
	"distsim/sim"
)

const (
	orderPoll = sim.Time(10 * time.Millisecond)

	// headStart is for how long others wait for a server that has started, but has opened no port. On a real machine
	// they would take about that long to start, and here computing takes no time.
	headStart = time.Second
)

// order is how far the services of startup.State.Order have got.
type order struct {
	w        *sim.World
	services []startup.Service
	started  []bool
	healthy  map[uint32]bool // the servers that have been so
}

// startInOrder starts each service once those that it needs are ready. It reports whether the run goes on.
func (t *Trial) startInOrder() bool {
	w, world := t.world, t.world.Internals()
	services := world.State().Order
	o := order{w: w, services: services, started: make([]bool, len(services)), healthy: map[uint32]bool{}}
	if len(services) == 0 {
		return true
	}
	for limit := w.Now() + setupRetries; slices.Contains(o.started, false); {
		i := o.next()
		if i < 0 && w.Now() >= limit {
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
		if job, _ := services[i].Job.(func() sim.Node); job != nil && !t.runSetup(job, services[i].Repeats) {
			return false
		}
		o.started[i] = true
		limit = w.Now() + setupRetries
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
			settled = settled && o.met(startup.Need{Service: i})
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

// unmet is the first need for which a service still waits, or nil.
func (o *order) unmet(service int) *startup.Need {
	needs := o.services[service].Needs
	for i := range needs {
		if !o.met(needs[i]) {
			return &needs[i]
		}
	}
	return nil
}

func (o *order) met(need startup.Need) bool {
	lags := func(id uint32) bool { return !o.isHealthy(id) && (need.Healthy || !o.hadHeadStart(id)) }
	return o.started[need.Service] && !slices.ContainsFunc(o.services[need.Service].Servers, lags)
}

func (o *order) isHealthy(id uint32) bool {
	if !o.healthy[id] && o.w.Up(sim.NodeID(id)) {
		o.healthy[id] = o.w.PeekAt(sim.NodeID(id), "ready").Int == 1
	}
	return o.healthy[id]
}

func (o *order) hadHeadStart(id uint32) bool {
	m := o.w.Internals().Guest(id)
	return m == nil || len(m.Boots) > 0 && (isReady(o.w, sim.NodeID(id)) || time.Duration(o.w.Now()) >= m.Boots[0]+headStart)
}

// reportUnhealthy names a server that has started, and keeps others waiting.
func (t *Trial) reportUnhealthy(o *order) {
	v := sim.Violation{Property: SetupProperty, Stalled: true, Headline: "a service never becomes healthy"}
	for i, s := range o.services {
		need := o.unmet(i)
		if o.started[i] || need == nil || !o.started[need.Service] {
			continue
		}
		servers := o.services[need.Service].Servers
		id := sim.NodeID(servers[slices.IndexFunc(servers, func(id uint32) bool { return !o.healthy[id] })])
		v.Nodes = []sim.NodeID{id}
		v.Detail = fmt.Sprintf("%s waits for %v, which has not become healthy in %v, without any fault", s.Name, id, time.Duration(setupRetries))
		v.Evidence = evidence.Symptomf("%s waits for %v, which has not become healthy in …, without any fault", s.Name, id)
		if o.w.Up(id) && o.w.PeekAt(id, "health").Text != "" {
			v.Detail += "; its health check ends with " + o.w.PeekAt(id, "health").Text
		}
		break
	}
	if looping := t.looping(0); len(looping) > 0 {
		v.Detail += "; " + t.describeLoops(looping, 0)
		v.Evidence.Exits = lastExits(looping)
	}
	o.w.Report(v)
}
