package reduce

import (
	"distsim/faults"
	"distsim/internal/run"
)

// Broken is the property to shrink a run for: that of its headline, given what its plan expects. e may be nil.
// It is "" if all hold.
func Broken(r *run.Result, e *faults.Expect) string {
	expecting := *r
	expecting.Plan.Expect = e
	if f := expecting.Headline(); f != nil {
		return f.Property
	}
	return ""
}
