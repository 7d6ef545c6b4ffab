package moves

import (
	"fmt"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

// injected is a fault of the plan as the trace shows it. One that waits for a trigger begins later than its entry says.
type injected struct {
	sim.Struck
	entry int // in the plan
	began sim.Time
}

// active lists the faults of some kinds that are in force at the time of the move.
func (e *edit) active(kinds ...faults.Kind) []injected {
	healed := map[uint64]bool{}
	for _, r := range recordsBefore(e.before.Trace, e.At+1) {
		if r.Kind == sim.KindHeal {
			healed[r.Cause] = true
		}
	}
	return slices.DeleteFunc(injections(e.before), func(f injected) bool {
		return f.began > e.At || healed[f.Fault] || !slices.Contains(kinds, faults.Kind(f.Kind))
	})
}

// injections matches the faults of a trace with the plan by their texts. Of equal entries it takes the latest that was due.
func injections(r *run.Result) (all []injected) {
	entries := r.Plan.Faults
	unmatched := map[string][]int{}
	for i, e := range entries {
		text := e.Fault.String()
		if e.For > 0 {
			text += " for " + e.For.String()
		}
		unmatched[text] = append(unmatched[text], i)
	}
	for _, s := range r.Trace.Struck {
		record := r.Trace.At(s.Fault)
		best := -1
		for _, i := range unmatched[record.Text] {
			if entries[i].At <= record.At && (best < 0 || entries[i].At > entries[best].At) {
				best = i
			}
		}
		if best >= 0 {
			unmatched[record.Text] = slices.DeleteFunc(unmatched[record.Text], func(i int) bool { return i == best })
			all = append(all, injected{s, best, record.At})
		}
	}
	return all
}

func affecting(active []injected, id sim.NodeID) []injected {
	return slices.DeleteFunc(active, func(f injected) bool { return !slices.Contains(f.Nodes, id) })
}

// onlyOn lists the active faults of a kind that affect one node and no other.
func (e *edit) onlyOn(id sim.NodeID, kind faults.Kind) []injected {
	return slices.DeleteFunc(e.active(kind), func(f injected) bool { return !slices.Equal(f.Nodes, []sim.NodeID{id}) })
}

func (e *edit) end(active []injected) {
	for _, f := range active {
		e.plan.Faults[f.entry].For = max(time.Duration(e.At-f.began), 1) // 0 would mean for ever
	}
}

// endOnNodes ends the faults of a kind on the nodes of the move.
func (e *edit) endOnNodes(kind faults.Kind) error {
	unnamed := func(id sim.NodeID) bool { return !slices.Contains(e.Nodes, id) }
	for _, id := range e.Nodes {
		active := affecting(e.active(kind), id)
		for _, f := range active {
			if slices.ContainsFunc(f.Nodes, unnamed) {
				return fmt.Errorf("one %s affects %s, and can only end for all of them; choose them together", kind, list(f.Nodes))
			}
		}
		e.end(active)
	}
	return nil
}
