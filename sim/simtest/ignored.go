package simtest

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/sim"
	"distsim/sim/run"
)

// Each field of a Config takes effect, or Config.check refuses it, or this file says that it has no effect.

// ignored has a sentence for each field that cannot take effect together with the others.
func (c Config) ignored() (lines []string) {
	add := func(applies bool, field, reason string) {
		if applies {
			lines = append(lines, noEffect(field, reason))
		}
	}
	if c.Budget > 0 && c.Budget < checker.DefaultBudget {
		lines = append(lines, fmt.Sprintf("Config.Budget is %d, but it can only raise the budget of a checker, which is %d by default", c.Budget, checker.DefaultBudget))
	}
	add(c.StopEarly && !c.hasDefaultBudget() && !c.Adapt && !c.VarySeeds, "StopEarly", "Seeds is not 3,000; set SIM_CPU_TIME instead")
	hasModel := !reflect.ValueOf(c.Faults).IsZero()
	if c.System != nil {
		const reason = "Config.System has its own phases, faults and checks; remove it"
		add(c.Chaos != 0, "Chaos", reason)
		add(c.Quiet != 0, "Quiet", reason)
		add(c.RestWithin != 0, "RestWithin", reason)
		add(hasModel, "Faults", reason)
		add(c.KeepClientPauses, "KeepClientPauses", reason)
		add(c.AllowWaiting, "AllowWaiting", reason)
		add(c.ExtraChecks, "ExtraChecks", reason)
		return lines
	}
	if c.Script != nil { // the model then only bounds the faults
		return lines
	}
	m := c.Faults
	add(hasModel && len(m.Kinds) == 0 && !m.Scenes, "Faults", "its Kinds are empty; list the faults to inject")
	losesPauses := c.KeepClientPauses && c.VarySeeds && len(m.ClientKinds) > 1 && m.Allows("pause") && !slices.Contains(m.ClientKinds, "pause")
	add(losesPauses, "KeepClientPauses", `Faults.ClientKinds has more than "crash"; add "pause" to it`)
	kinds := slices.Concat(m.Kinds, m.ThoroughKinds, m.ClientKinds)
	limit := func(isSet bool, field string, users ...faults.Kind) {
		used := slices.ContainsFunc(users, func(k faults.Kind) bool { return slices.Contains(kinds, k) })
		add(isSet && !used && len(m.Kinds) > 0, "Faults."+field, fmt.Sprintf("Faults.Kinds lacks %q; add that kind", users[0]))
	}
	limit(m.DriftPPM != 0, "DriftPPM", "clock_drift")
	limit(m.Offset != 0, "Offset", "clock_offset")
	limit(m.Step != 0, "Step", "clock_step", "clock_slew")
	limit(m.SlewPPM != 0, "SlewPPM", "clock_slew")
	limit(m.CorruptPPM != 0, "CorruptPPM", "corrupt")
	limit(m.Bandwidth != 0, "Bandwidth", "bandwidth")
	limit(len(m.Builds) > 0, "Builds", "upgrade")
	return lines
}

func noEffect(field, reason string) string {
	return "Config." + field + " has no effect, since " + reason
}

// settingsSeen is what the runs of a test have shown of its settings.
type settingsSeen struct {
	params    hunt.ParamSet
	buggified bool
}

func (s *settingsSeen) enter(r *run.Result) {
	s.buggified = s.buggified || r.World != nil && r.World.Internals().State().AskedBuggify
	if s.params == nil {
		s.params = hunt.ParamSet{}
	}
	for _, p := range r.Plan.Params {
		if p.Name != inputParam && p.Name != actionsParam && p.Name != drawsParam { // those differ in each run
			s.params[p] = true
		}
	}
}

// ignoredSettings are the lines of a summary about the settings that had no effect.
func (r *runner) ignoredSettings() string {
	c, warnings, notes := r.cfg, slices.Clone(r.ignored), slices.Clone(r.notes)
	if c.FailOnExceptions && r.seen.coverage.Runs > 0 && r.seen.Work == 0 {
		warnings = append(warnings, noEffect("FailOnExceptions", "the test has no guests; a panic of a handler always fails it"))
	}
	if cmp.Or(c.Buggify, c.Sometimes) > 0 && r.seen.coverage.Runs > 1 && !r.seen.settings.buggified {
		warnings = append(warnings, noEffect("Buggify", "no node has called env.Buggify during a fault phase"))
	}
	if c.Parallel && !r.parallel {
		notes = append(notes, "Config.Parallel has no effect on these runs, since only simtest.Run runs seeds in parallel")
	}
	if r.hunt.Drawn && !r.outlastsRapid() && !c.hasDefaultBudget() && c.Seeds > max(r.seen.coverage.Runs, rapidChecks, rapidFlag[int]("checks")) {
		notes = append(notes, noEffect("Seeds", fmt.Sprintf("rapid decides the number of checks; add -rapid.checks=%d", c.Seeds)))
	}
	return labelledLines("warning", warnings) + labelledLines("note", notes)
}

// unusedChoices names the listed values and the actions that no run had.
func (r *runner) unusedChoices() []string {
	lines := r.actions.alwaysSkipped()
	if p, ok := r.cfg.System.(interface{ Unused(hunt.ParamSet) []string }); ok {
		lines = append(lines, p.Unused(r.seen.settings.params)...)
	}
	return lines
}

// ignoredByWeaken is Config.ignored with the fields that only [Weaken] ignores.
func (c Config) ignoredByWeaken() []string {
	lines := c.ignored()
	if len(c.Demand) > 0 {
		lines = append(lines, noEffect("Demand", "Weaken requires no coverage; simtest.Run does"))
	}
	if c.Repeat > 0 {
		lines = append(lines, noEffect("Repeat", "Weaken repeats no seeds; simtest.Run does"))
	}
	return lines
}

// overridden warns of the parameters of a seed, as from simctl's --set, whose durations the Config sets itself.
func (c resolved) overridden(plan faults.Plan) (warnings []run.Counted) {
	if !c.Adapt || plan.Faults != nil {
		return nil
	}
	add := func(isSet bool, param, field string) {
		if value, given := plan.Param(param); given && isSet {
			text := fmt.Sprintf("the parameter %s=%s does not replace Config.%s, which the test sets", param, value, field)
			warnings = append(warnings, run.Counted{Text: text, Times: 1})
		}
	}
	add(c.Net.Latency != sim.Dist{}, "latency", "Net.Latency")
	add(c.Disk.Sync != sim.Dist{}, "sync", "Disk.Sync")
	add(c.Chaos != 0, "fault_phase", "Chaos")
	add(c.Quiet != 0, "recovery_phase", "Quiet")
	add(c.Faults.Long != 0, "long_fault", "Faults.Long")
	return warnings
}
