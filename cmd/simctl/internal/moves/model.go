package moves

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/plan/faultkind"
	"distsim/internal/run"
)

// Outside says why a move of a run is outside a fault model, alone or with the tolerated faults before it; nil: it is not.
func (m Move) Outside(model faults.Model, r *run.Result) error {
	if m.Verb == "drop" && !slices.ContainsFunc(faultkind.In[faults.Kind](faultkind.Drops), model.Allows) {
		return errors.New("the fault model has no fault that loses messages")
	}
	model.Servers = cmp.Or(model.Servers, len(r.Servers))
	model.Clients = cmp.Or(model.Clients, r.WorkloadClients())
	var tolerated []faults.Entry
	for _, e := range r.Plan.Faults {
		if kind := e.Fault.Kind(); e.For == 0 && (kind == "crash" || kind == "pause") { // as if a move ended it
			e.For = max(0, time.Duration(FaultPhase(r).To-e.At))
		}
		err := model.Check(append(tolerated, e))
		if err == nil {
			tolerated = append(tolerated, e)
		} else if e.At == m.At && m.injects(e.Fault) {
			if len(model.Kinds) == 0 {
				return errors.New("this scenario claims to tolerate no faults")
			}
			return cmp.Or(errors.Unwrap(err), err) // without the number of the entry
		}
	}
	return nil
}

// injects reports whether a fault is one that the move adds to a plan.
func (m Move) injects(f faults.Fault) bool {
	named := func(t faults.Target) bool { return len(t.Nodes) > 0 && slices.Contains(m.Nodes, t.Nodes[0]) }
	switch f := f.(type) {
	case faults.Crash:
		return m.Verb == "crash" && named(f.Target)
	case faults.Pause:
		return m.Verb == "pause" && named(f.Target)
	case faults.Partition, faults.Isolate:
		return m.Verb == "split"
	case faults.FireTimer:
		return m.Verb == "fire" && named(f.Target)
	case faults.ClockStep:
		return m.step == f.By && named(f.Target)
	case faults.ClockDrift:
		return m.driftPPM == f.PPM && named(f.Target)
	}
	return false
}
