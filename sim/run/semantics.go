package run

import (
	"slices"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/turns"
)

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

// Under semantics 2, one seed in so many had faults at the first boot, and one waited for late effects.
const oldTurns = 8

func (t *Trial) firstBootsTurn() bool {
	if t.semantics() < 3 {
		return t.plan.Seed%oldTurns == 7
	}
	return turns.HasFaultsAtFirstBoot(t.plan.Seed)
}

func (t *Trial) settlingsTurn() bool {
	if t.semantics() < 3 {
		return t.plan.Seed%oldTurns == 2
	}
	return turns.Settles(t.plan.Seed)
}

// judged asks the checker. Before semantics 3, the work of an audit was never missing.
func (t *Trial) judged() ([]checker.Result, error) {
	results, err := t.setup.Judge()
	if t.semantics() >= 3 {
		return results, err
	}
	results = slices.Clone(results)
	for i, r := range results {
		if r.Evidence.OfAudit {
			results[i] = checker.Result{Property: r.Property, Verdict: checker.Holds, Checked: r.Checked}
		}
	}
	return results, err
}
