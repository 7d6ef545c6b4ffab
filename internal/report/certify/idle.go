package certify

import (
	"slices"

	"distsim/faults"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// MeasureIdle returns the Expect.Idle of a plan, given its run.
func MeasureIdle(s reduce.Subject, p faults.Plan, r *run.Result) (parts []string) {
	if unpinned, ok := cause.Unpinned(p); ok {
		var err error
		if r, err = s.Run(unpinned, run.Options{}); err != nil {
			return nil
		}
	}
	for _, u := range r.Unapplied {
		isStall := u.Key == "faults" && r.Plan.Faults[u.Index].Fault.Kind() == "stall" // it is listed for any idle line, and may act at others
		if !isStall {
			parts = append(parts, u.Part())
		}
	}
	return parts
}

// newlyIdle describes the parts of a plan that have no effect on its run, unless they had none with the bug either. e may be nil.
func newlyIdle(r *run.Result, e *faults.Expect) []string {
	list := []string{}
	for _, u := range r.Unapplied {
		wasIdle := e != nil && !e.Edited && slices.Contains(e.Idle, u.Part()) // an edit may have changed the numbers
		if !wasIdle {
			list = append(list, u.String())
		}
	}
	return list
}
