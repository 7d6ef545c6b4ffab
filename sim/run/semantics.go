package run

import "distsim/faults"

// legacy reports whether the plan has semantics 1. A plan that names none has them unless it is a bare seed.
func (t *Trial) legacy() bool {
	p := &t.plan
	return p.Semantics == 1 || p.Semantics == 0 && (p.Faults != nil || p.Expect != nil)
}

// recordSemantics names the current semantics in the result's plan, if the earlier ones could give another run.
func (t *Trial) recordSemantics(r *Result) {
	lateRest := t.setup.Rest != nil && t.setup.Rest.NoDeadline
	if !t.legacy() && (r.Guests.Any() || t.system.Audit != nil || lateRest) {
		r.Plan.Semantics = faults.Semantics
	}
}
