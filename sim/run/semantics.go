package run

import "distsim/faults"

// semantics numbers the rules of the run. A plan that names none has the first unless it is a bare seed.
func (t *Trial) semantics() int {
	switch p := &t.plan; {
	case p.Semantics != 0:
		return p.Semantics
	case p.Faults != nil || p.Expect != nil:
		return 1
	}
	return faults.Semantics
}

// legacy reports whether the plan has semantics 1.
func (t *Trial) legacy() bool { return t.semantics() == 1 }

// recordSemantics names the semantics in the result's plan, if the first ones could give another run, and the file
// system if there are guests.
func (t *Trial) recordSemantics(r *Result) {
	lateRest := t.setup.Rest != nil && t.setup.Rest.NoDeadline
	if !t.legacy() && (r.Guests.Any() || t.system.Audit != nil || lateRest) {
		r.Plan.Semantics = t.semantics()
	}
	if r.Guests.Any() {
		r.Plan.FileSystem = t.guard.pulse.account.FileSystem.String()
	}
}
