package run

import (
	"fmt"
	"slices"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/plan/settings"
	"distsim/internal/semantics"
	"distsim/sim"
)

// A server that had a port open before the faults must open one again. In an active-passive pair only the active one may
// listen, so it is enough that as many servers do as before.

// watchPorts notes the servers that listen as the first fault strikes, or the first after any has begun to.
func (t *attempt) watchPorts() {
	if !t.rules.Has(semantics.ListensAgain) || !t.checksStarts() {
		return
	}
	w, served := t.world, new([]sim.NodeID)
	t.listening = served
	settings.Of(w).BeforeFault = func() {
		t.guard.Account().Faulted = true
		if len(*served) == 0 {
			*served = slices.DeleteFunc(mayListen(w), func(id sim.NodeID) bool { return !listens(w, id) })
		}
	}
}

func listens(w *sim.World, id sim.NodeID) bool {
	p, up := w.Node(id).(guests.Process)
	return up && p.Listens()
}

// closed lists the servers that have ended, or have not listened since they restarted, unless others have taken their places.
func (t *attempt) closed() []sim.NodeID {
	if t.listening == nil {
		return nil
	}
	w := t.world
	excused := func(id sim.NodeID) bool {
		if !w.Up(id) {
			return !w.Halted(id) // the test keeps it down
		}
		return w.Internals().Guest(uint32(id)).ListenedAs == w.Incarnation(id) // if it has closed its port since, that was its choice
	}
	servers := mayListen(w)
	if t.rules.Has(semantics.StandbyListens) {
		servers = slices.DeleteFunc(servers, func(id sim.NodeID) bool { return !slices.Contains(*t.listening, id) && !listens(w, id) })
	}
	places := len(servers) - len(slices.DeleteFunc(slices.Clone(servers), excused))
	if places >= len(*t.listening) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(*t.listening), excused)
}

// awaitPorts runs until no server is closed, and otherwise reports those that are. It reports whether the run goes on.
func (t *attempt) awaitPorts() bool {
	w := t.world
	opened := func(until sim.Time) bool {
		for len(t.closed()) > 0 {
			if w.Now() >= until || !w.RunUntil(w.Now()+startsPoll) {
				return false
			}
		}
		return true
	}
	if opened(max(t.overtime.healed+t.startsLimit(), w.Now()+startsPatience/6)) {
		return true
	}
	if len(w.Violations()) > 0 || len(t.closed()) == 0 || !w.RunUntil(w.Now()) {
		return false
	}
	v := t.closedViolation(t.closed())
	return t.overdue(lateWork{violation: &v, ends: "all servers listen again", resume: opened})
}

func (t *attempt) closedViolation(closed []sim.NodeID) sim.Violation {
	w, id := t.world, closed[0]
	m := w.Internals().Guest(uint32(id))
	state := "it is up, but has no port open"
	if p, up := w.Node(id).(guests.Process); !up || !p.Running() {
		state = m.Ended.String() + ", and has not been started again"
	}
	return sim.Violation{
		Property: StartsProperty, Stalled: true, Nodes: closed,
		Headline: fmt.Sprintf("%v does not serve again", id),
		Detail: fmt.Sprintf("%v listened before the faults, and does not %v after they healed: %s",
			id, time.Duration(w.Now()-t.overtime.healed).Round(time.Second), state),
		Evidence: evidence.Evidence{Fact: m.Programs[0].Name + " does not listen again", Symptom: m.Programs[0].Name + " does not listen again"},
	}
}
