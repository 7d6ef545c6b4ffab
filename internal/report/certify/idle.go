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
		parts = append(parts, u.Part())
	}
	return parts
}

// newlyIdle describes the parts of a plan that have no effect on its run, unless they had none with the bug either. e may be nil.
func newlyIdle(r *run.Result, e *faults.Expect) []string {
	var before []string
	if e != nil && !e.Edited { // an edit may have changed their numbers
		before = slices.Clone(e.Idle)
	}
	list := []string{}
	for _, u := range r.Unapplied {
		if i := slices.Index(before, u.Part()); i >= 0 { // a stall is listed once for each idle line
			before = slices.Delete(before, i, i+1)
		} else {
			list = append(list, u.String())
		}
	}
	return list
}
