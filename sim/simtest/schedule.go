package simtest

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/rounds"
	"distsim/internal/plan/schedule"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/simtest/internal/timescale"
)

// scheduled describes the test to the schedule. It assumes that the load turns out fit for episodes.
func (c resolved) scheduled(control timescale.Control, rules semantics.Rules) schedule.Test {
	test := schedule.Test{Episodes: c.allowsEpisodes(control), Costly: control.Cost.HasCostlyEpisodes()}
	test.Live = c.Live != nil
	cuts := c.Faults.Allows("partition")
	test.Led = cuts && control.Led
	test.Skewed = cuts && (c.Faults.Allows("clock_drift") || c.Faults.Allows("clock_offset"))
	test.Unsteady = c.clockWindow(time.Second) > 0
	if c.allowsShortRuns(control) {
		test.ShortRuns = control.Cost.ShortRuns()
	}
	switch {
	case c.Probe != nil && control.Clients == 1:
		test.Kind = schedule.ProbeOnly
		test.Elections = cuts && control.HasTerms && rules.Has(semantics.ProbedElections)
	case cuts && control.Elects:
		test.Kind = schedule.Consensus
	case control.Replicas:
		test.Kind = schedule.Replicas
	}
	return test
}

// table describes a test of handlers to their table, which only Standard follows. The options are those that the model allows.
func (c resolved) table(allowed rounds.Options, build func(w *sim.World)) schedule.Handlers {
	m := c.Faults
	if !c.varySeeds || !m.Patterns || m.OnlyPatterns {
		return schedule.Handlers{}
	}
	control := c.measure(build).control
	return schedule.Handlers{
		Applies:   control.Servers > 1,
		PeersTalk: control.PeersTalk,
		Rounds:    allowed.Peers && control.PeersTalk,
		Unbounded: m.Most == 0 && c.Chaos == 0 && m.RoundMode != faults.RoundsWithinMost,
		Schedules: allowed.Peers,
		Skewed:    m.Allows("clock_drift") || m.Allows("clock_offset"),
		Stepped:   m.Allows("clock_step"),
	}
}

// clockWindow is the least by which a kind of fault of the test can put a clock off within a timeout; 0 if clocks are exact.
func (c resolved) clockWindow(timeout time.Duration) (least time.Duration) {
	m := c.Faults
	drift := max(timeout/1000*time.Duration(min(m.DriftPPM, 1_000_000))/1000, time.Duration(min(m.DriftPPM, 1)))
	for kind, by := range map[faults.Kind]time.Duration{"clock_offset": m.Offset, "clock_step": m.Step, "clock_drift": drift} {
		if m.Allows(kind) && by > 0 && (least == 0 || by < least) {
			least = by
		}
	}
	return least
}

// generatesScenes reports whether the planners of Standard choose the faults of a plan.
func (c resolved) generatesScenes(plan faults.Plan) bool {
	isLeftToSeed := plan.Faults == nil && c.Script == nil && !c.noFaults && !c.listsFaults
	return isLeftToSeed && c.Faults.Scenes && c.Faults.Patterns && len(c.Faults.Kinds) > 0
}

// hasHandovers reports whether the seed of a plan is made for bugs of clocks.
func (c resolved) hasHandovers(plan faults.Plan, scale timescale.Scale, recipe schedule.Recipe, table schedule.Handlers) bool {
	switch {
	case !c.generatesScenes(plan) || c.clockWindow(scale.Timeout) == 0:
		return false
	case scale.Quiet != 0: // it has guests
		return recipe.Theme == schedule.ClockHandovers
	case table.Applies:
		return table.Row(plan.Seed).Planner == schedule.Handovers
	}
	return plan.Seed%fastEvery == fastEvery/2
}

// allowsShortRuns reports whether a test has clients that keep its guests busy for a little while, and the faults for such runs.
func (c resolved) allowsShortRuns(control timescale.Control) bool {
	m := c.Faults
	plansFaults := c.varySeeds && c.generatesScenes(faults.Plan{}) && !m.OnlyPatterns && c.Chaos == 0
	hasKinds := m.Allows("partition") || m.Allows("crash")
	return plansFaults && hasKinds && c.Probe == nil && control.HasBriefWorkload
}

// allowsEpisodes reports whether the settings of the test and its run without faults leave room for episodes.
func (c resolved) allowsEpisodes(control timescale.Control) bool {
	m := c.Faults
	plansFaults := c.ExtraChecks && m.Scenes && m.Patterns && len(m.Kinds) > 0
	fixedFaults := c.Script != nil || c.listsFaults || c.noFaults
	if !plansFaults || fixedFaults || !control.UsesTCP || control.Awaited != nil {
		return false
	}
	return c.Probe != nil || !c.hasSpecialClients()
}

// hasSpecialClients reports whether the settings suggest clients that must not run again.
func (c resolved) hasSpecialClients() bool {
	return c.AllowNoSuccess || c.AllowWaiting || c.Chaos != 0 || c.Live != nil
}

// scheduleOf is the test as the seed of a plan sees it. A baseline is expensive, so only a seed that is due for
// episodes makes one, to learn whether the load is fit for them.
func (c resolved) scheduleOf(plan faults.Plan, build func(w *sim.World)) schedule.Test {
	test := c.scheduled(c.measure(build).control, plan.Rules())
	test.Batches = c.matrixOf(plan, build).Seeds()
	if test.Recipe(plan.Seed).Episodes == "" {
		return test
	}
	rules := plan.Rules()
	generated := plan.Faults == nil && rules.Has(semantics.RecoveryChecks)
	test.Episodes = generated && fitsEpisodes(c.baselines(build).Get(recovery.First(rules)))
	return test
}

// withRecipe adds to the failed run of a seed which later seeds have its recipe. Those are the baseline for simctl fixed.
func (c resolved) withRecipe(failed *run.Result) *run.Result {
	if c.measured == nil || failed.Coverage == nil || len(failed.Coverage.Recipes) != 1 {
		return failed
	}
	seed := failed.Plan.Seed
	every := c.measuredTest(failed.Plan.Rules()).Period(seed)
	if every == 0 {
		return failed
	}
	out := *failed
	out.Plan.Expect = &faults.Expect{Seeds: &faults.Seeds{Failed: []uint64{seed}, Recipe: failed.Coverage.Recipes[0].Text, Every: every}}
	return &out
}

// measuredTest is the test by what has been measured so far.
func (c resolved) measuredTest(rules semantics.Rules) schedule.Test {
	test := c.scheduled(c.measured.control, rules)
	test.Batches = c.measured.matrix.After(test.BeforeMatrix()).Seeds()
	if b := c.learned(); b != nil && !fitsEpisodes(b) {
		test.Episodes = false
	}
	return test
}

func fitsEpisodes(b *recovery.Baseline) bool { return b.Unfit == "" && len(b.Requests) > 0 }

// unreached names the recipes that the test allows, and that no run has taken. It is nil if the runs follow no schedule.
func (c resolved) unreached(taken []run.Counted) (names []string) {
	if len(taken) == 0 || c.measured == nil {
		return nil
	}
	for _, r := range c.measuredTest(semantics.Of(semantics.Current)).Recipes() {
		reached := slices.ContainsFunc(taken, func(x run.Counted) bool { return x.Text == r.Name })
		if !reached && (r.Episodes != "" || c.allowsTheme(r.Theme)) {
			names = append(names, r.Name)
		}
	}
	return names
}

func (c resolved) allowsTheme(theme schedule.Theme) bool {
	kind := faults.Kind(theme.Needs())
	if kind == "crash" && c.Faults.MaxDown == 0 {
		return false
	}
	return kind == "" || c.Faults.Allows(kind)
}
