package simtest

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/doubt"
	"distsim/internal/hunt"
	"distsim/sim"
)

// Each field of a Config takes effect, or Config.check refuses it, or this file says that it has no effect.

// ignored has a doubt for each field that cannot take effect together with the others.
func (c Config) ignored() (all doubt.List) {
	add := func(applies bool, field, reason, remedy string) {
		if applies {
			all.Add(doubt.Doubt{Name: doubt.UnusedSetting, Text: noEffect(field, reason), Remedy: cmp.Or(remedy, "remove Config."+field)})
		}
	}
	add(c.Budget > 0 && c.Budget < checker.DefaultBudget, "Budget", fmt.Sprintf("it can only raise the budget of a checker, which is %d by default", checker.DefaultBudget), "")
	add(c.StopEarly && c.Seeds != 0 && !c.Adapt && !c.varySeeds, "StopEarly", "Seeds is set", "remove Config.StopEarly, and set SIM_CPU_TIME instead")
	hasModel := !reflect.ValueOf(c.Faults).IsZero()
	if c.System != nil {
		const reason = "Config.System has its own phases, faults and checks"
		add(c.Chaos != 0, "Chaos", reason, "")
		add(c.Quiet != 0, "Quiet", reason, "")
		add(c.RestWithin != 0, "RestWithin", reason, "")
		add(hasModel, "Faults", reason, "")
		add(c.AllowWaiting, "AllowWaiting", reason, "")
		add(c.ExtraChecks, "ExtraChecks", reason, "")
		return all
	}
	if c.Script != nil { // the model then only bounds the faults
		return all
	}
	m := c.Faults
	add(c.Chaos > 0 && c.Chaos < time.Millisecond && len(m.Kinds) > 0, "Chaos", fmt.Sprintf("%v is too short for faults", c.Chaos), "give Config.Chaos a unit, as in 500*time.Millisecond")
	add(hasModel && len(m.Kinds) == 0 && !m.Scenes, "Faults", "its Kinds are empty", "list the faults to inject in Config.Faults.Kinds")
	losesPauses := c.keepClientPauses && c.varySeeds && len(m.ClientKinds) > 1 && m.Allows("pause") && !slices.Contains(m.ClientKinds, "pause")
	if losesPauses {
		all.Add(doubt.New(doubt.UnusedSetting, `add "pause" to Config.Faults.ClientKinds`, `Config.Faults.ClientKinds has more than "crash", so clients are no longer paused`))
	}
	kinds := slices.Concat(m.Kinds, m.ThoroughKinds, m.ClientKinds)
	limit := func(isSet bool, field string, users ...faults.Kind) {
		used := slices.ContainsFunc(users, func(k faults.Kind) bool { return slices.Contains(kinds, k) })
		add(isSet && !used && len(m.Kinds) > 0, "Faults."+field, fmt.Sprintf("Faults.Kinds lacks %q", users[0]), "add that kind, or remove Config.Faults."+field)
	}
	limit(m.DriftPPM != 0, "DriftPPM", "clock_drift")
	limit(m.Offset != 0, "Offset", "clock_offset")
	limit(m.Step != 0, "Step", "clock_step", "clock_slew")
	limit(m.SlewPPM != 0, "SlewPPM", "clock_slew")
	limit(m.CorruptPPM != 0, "CorruptPPM", "corrupt")
	limit(m.Bandwidth != 0, "Bandwidth", "bandwidth")
	limit(len(m.Builds) > 0, "Builds", "upgrade")
	return all
}

func noEffect(field, reason string) string {
	return "Config." + field + " has no effect, since " + reason
}

// settingsSeen is what the runs of a test have shown of its settings.
type settingsSeen struct {
	params hunt.ParamSet
}

func (s *settingsSeen) enter(params []faults.Param) {
	if s.params == nil {
		s.params = hunt.ParamSet{}
	}
	for _, p := range params {
		if p.Name != inputParam && p.Name != actionsParam && p.Name != drawsParam { // those differ in each run
			s.params[p] = true
		}
	}
}

// settingsOfOthers are the notes of a summary about the settings that only other kinds of tests use.
func (r *runner) settingsOfOthers() []string {
	c, notes := r.cfg, slices.Clone(r.notes)
	if c.Parallel && !r.parallel {
		notes = append(notes, "Config.Parallel has no effect on these runs, since only simtest.Run runs seeds in parallel")
	}
	if r.hunt.Drawn && !r.outlastsRapid() && !c.hasDefaultBudget && c.Seeds > max(r.seen.Coverage.Runs, rapidChecks, rapidFlag[int]("checks")) {
		notes = append(notes, noEffect("Seeds", fmt.Sprintf("rapid decides the number of checks; add -rapid.checks=%d", c.Seeds)))
	}
	return notes
}

// unusedChoices are the doubts about the listed values and the actions that no run had.
func (r *runner) unusedChoices() doubt.List {
	all := r.actions.alwaysSkipped()
	if p, ok := r.cfg.System.(interface {
		Unused(hunt.ParamSet) doubt.List
	}); ok {
		all.Add(p.Unused(r.seen.settings.params)...)
	}
	return all
}

// inapplicable has a doubt for each kind that a test has added to those of Standard, and that no planner generates for its nodes.
func (c resolved) inapplicable(w *sim.World) (all doubt.List) {
	if c.audience != advice.GoTest { // a Compose project has its own rules
		return nil
	}
	hasImage := func(id sim.NodeID) bool {
		return w.Internals().Guest(uint32(id)).HasImage() && !slices.Contains(c.Faults.Protected, id)
	}
	if c.Faults.Allows("recreate") && !slices.ContainsFunc(w.Servers(), hasImage) {
		all.Add(doubt.New(doubt.UnusedSetting, "remove recreate from Config.Faults.Kinds", "the fault recreate cannot apply, since no unprotected server runs a container image"))
	}
	if c.Faults.Allows("drop_connection") && !w.Internals().Takes().Connections {
		all.Add(doubt.New(doubt.UnusedSetting, "remove drop_connection from Config.Faults.Kinds", "the fault drop_connection cannot apply, since no node has sockets"))
	}
	return all
}

// ignoredByWeaken is Config.ignored with the fields that only [Weaken] ignores.
func (c Config) ignoredByWeaken() []string {
	lines := c.ignored().Strings()
	if len(c.Demand) > 0 {
		lines = append(lines, noEffect("Demand", "Weaken requires no coverage; simtest.Run does"))
	}
	if c.Repeat > 0 {
		lines = append(lines, noEffect("Repeat", "Weaken repeats no seeds; simtest.Run does"))
	}
	return lines
}

// overridden are the doubts about the parameters of a seed, as from simctl's --set, whose durations the Config sets itself.
func (c resolved) overridden(plan faults.Plan) (all doubt.List) {
	if !c.Adapt || plan.Faults != nil {
		return nil
	}
	add := func(isSet bool, param, field string) {
		if value, given := plan.Param(param); given && isSet {
			all.Add(doubt.New(doubt.UnusedSetting, "omit that parameter, or remove Config."+field, "the parameter %s=%s does not replace Config.%s, which the test sets", param, value, field))
		}
	}
	add(c.Net.Latency != sim.Dist{}, "latency", "Net.Latency")
	add(c.Disk.Sync != sim.Dist{}, "sync", "Disk.Sync")
	add(c.Chaos != 0, "fault_phase", "Chaos")
	add(c.Quiet != 0, "recovery_phase", "Quiet")
	add(c.Faults.Long != 0, "long_fault", "Faults.Long")
	return all
}
