package run

import (
	"slices"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/plan/schedule"
	"distsim/internal/semantics"
	"distsim/sim"
)

// recordSemantics names the semantics in the result's plan, if the first ones could give another run, and the file
// system if it applies.
func (t *attempt) recordSemantics(r *Result) {
	mounts := r.Takes().Sectors || t.settings.MountsHandlers
	disturbs := func(o faults.Override) bool { return o.ID.Purpose == sim.ForLoss || o.ID.Purpose == sim.ForLatency }
	facts := t.facts()
	if !t.rules.AreFirst() && (mounts || t.prolonged || t.keepsGuarantees() || facts.NoPowerLoss || facts.Protocol || t.system.Audit != nil || slices.ContainsFunc(t.plan.Overrides, disturbs)) {
		r.Plan.Semantics = t.rules.Version()
	}
	if mounts {
		r.Plan.FileSystem = t.guard.pulse.account.FileSystem.String()
	}
}

// keepsGuarantees reports whether the run has a rule about the fault model that can affect it.
func (t *attempt) keepsGuarantees() bool {
	return t.usual.net.FIFO && t.rules.Has(semantics.OrderedRelease) ||
		t.model.MinDowntime > 0 && t.rules.Has(semantics.WholeDowntime) ||
		len(t.plan.Overrides) > 0 && t.rules.Has(semantics.PlausibleSchedules)
}

// recipe is that of the plan's seed.
func (t *attempt) recipe() schedule.Recipe { return t.settings.Test.Recipe(t.plan.Seed) }

// Without the rule CoprimePeriods, one seed in so many has faults at the first boot, and one waits for late effects.
const oldTurns = 8

func (t *attempt) firstBootsTurn() bool {
	if !t.rules.Has(semantics.CoprimePeriods) {
		return t.plan.Seed%oldTurns == 7
	}
	return t.recipe().FirstBoot
}

func (t *attempt) settlingsTurn() bool {
	if !t.rules.Has(semantics.CoprimePeriods) {
		return t.plan.Seed%oldTurns == 2
	}
	return schedule.Settles(t.plan.Seed)
}

// judged asks the checker. Without the rule AuditWork, the work of an audit is never missing.
func (t *attempt) judged() ([]checker.Result, error) {
	results, err := t.setup.Judge()
	if t.rules.Has(semantics.AuditWork) {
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
