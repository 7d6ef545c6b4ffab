package reduce

import (
	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/run/injected"
)

// blamed lists the faults that the summary of a failing plan shows, and what that run has cost. The judge's subject
// must not be brief, because a brief run has no chain of waits. late says that the failure needs the extra time.
func (j *judge) blamed(plan faults.Plan, late bool) (list []faults.Entry, took uint64) {
	o := run.Options{Records: true}
	if !late {
		o.Property = j.property
	}
	list = plan.Faults
	j.result(plan, o, func(r *run.Result) {
		took = r.Work()
		for _, s := range r.Stories() {
			if s.Property == j.property {
				list = injected.In(s, plan.Faults, r.Trace)
			}
		}
	})
	return list, took
}
