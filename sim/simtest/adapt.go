package simtest

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/hunt/survey"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/rounds"
	"distsim/internal/plan/schedule"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/simtest/internal/timescale"
)

// With clock drift and no table, one seed in so many has a fast network. Drift moves a timeout by a few percent, and on the usual
// network a failover takes longer than that. Seed 0 stands for all seeds, as in Weaken.
const fastEvery = 4

func isFast(seed uint64, scale timescale.Scale, recipe schedule.Recipe, table schedule.Handlers) bool {
	switch {
	case scale.Quiet != 0: // it has guests
		return recipe.FastNetwork
	case table.Applies:
		return table.Row(seed).FastNetwork
	}
	return seed != 0 && seed%fastEvery == 0
}

// adapted is the system of a Config that has Adapt set, with the parameters that stand
// for its durations in a plan. The plan's own parameters count first.
func (c resolved) adapted(plan faults.Plan, build func(w *sim.World)) (*run.System, []faults.Param, error) {
	scale, err := timescale.Of(plan.Params, func() timescale.Scale {
		recipe := c.scheduleOf(plan, build).Recipe(plan.Seed)
		scale := c.withBudget(c.measure(build), plan, recipe)
		if recipe.Episodes != "" || recipe.Batch != 0 {
			scale.Lead = recovery.Lead
			scale.Age = 0 // its outages age the servers
		}
		scale = c.withLongWorkload(scale, plan)
		scale.Short = recipe.Theme == schedule.ShortRun && plan.Faults == nil
		scale.LastPartition = recipe.Theme == schedule.DivergingLogs && plan.Faults == nil && c.Script == nil && c.Faults.Patterns
		options := c.rounds(scale, plan, build)
		if c.hasHandovers(plan, scale, recipe, options.Table) {
			return scale.ForHandovers(c.clockWindow(scale.Timeout))
		}
		if c.Faults.Patterns && c.Faults.Allows("clock_drift") && plan.Faults == nil && isFast(plan.Seed, scale, recipe, options.Table) {
			return scale.Fast()
		}
		if c.Disk.Sync == (sim.Dist{}) && options.Has(plan.Seed) {
			return scale.FastDisks()
		}
		return scale
	})
	if err == nil && plan.Faults != nil && plan.Start == 0 && scale.Age > 0 { // an earlier start is that of a failure while aging
		err = fmt.Errorf("the plan lists faults, so its parameter age has no effect; set start to %v or later, or remove age", scale.Age)
	}
	if c.watches(plan) {
		scale.Watch = watchTimeouts * scale.Timeout
	}
	if err != nil {
		return nil, nil, err
	}
	scaled := c.scaled(scale)
	rest := scaled.stated(scale.Timeout)
	if rest == nil && scale.Watch > 0 {
		rest = &run.Rest{Param: timescale.WatchParam, Bound: scale.Watch, Hold: 2 * scale.Timeout, Heartbeat: c.measure(build).idle.Sends}
	}
	var startup *run.Startup
	hasGuests := scale.Quiet != 0
	if plan.Faults == nil && c.Script == nil && hasGuests {
		control := c.measure(build).control
		startup, scale.Awaited = control.Startup, control.Awaited
		scale.Test = c.scheduleOf(plan, build)
		maySpare := c.varySeeds && c.Probe == nil && plan.Rules().Has(semantics.SpareFirstOperation) && control.HasFewOperations()
		scale.SparesFirst = maySpare && scale.Test.Recipe(plan.Seed).SparesFirst
		scale.KeepsRecords = c.audience == advice.Compose && (c.Probe != nil || control.Cost.SharesBoots())
	} else if scale.Awaited != nil {
		startup = &run.Startup{Servers: scale.Awaited}
	}
	s := scaled.fixed(plan.Faults == nil, build, scale.Settings, rest)
	s.Startup, s.Model.Rounds = startup, c.rounds(scale, plan, build)
	s.Experiment = c.clockExperiment(plan, build)
	if hasGuests {
		s.Recovery = c.checksOf(scale, plan, build)
		s.Matrix, s.NameCauses = c.matrixOf(plan, build), nameCauses
	}
	if plan.Faults == nil && hasGuests {
		s.Doubts = c.doubtsOfControl(build, s.Recovery.Baseline)
	}
	if plan.Faults == nil && c.Faults.Patterns && c.Faults.Messages == 0 {
		s.Model.Messages = c.messages(c.measure(build).control)
	}
	return s, scale.List(), nil
}

// rounds is what the test allows of the search for bugs of consensus. Guests have themes instead.
func (c resolved) rounds(scale timescale.Scale, plan faults.Plan, build func(w *sim.World)) (o rounds.Options) {
	m := c.Faults
	if !m.Scenes || c.listsFaults || c.noFaults || scale.Quiet != 0 {
		return o
	}
	m.RoundMode = c.roundMode()
	o, ok := survey.Allowed(m, c.Net)
	o.Lasting = o.Lasting && m.Most == 0 // with Adapt, a Most that is set is an assumption of the test
	if plan.Faults != nil || c.Script != nil {
		o.Peers = false
		return o
	}
	if !ok {
		o.Table = c.table(o, build)
		return o
	}
	seen := c.measure(build)
	if c.Chaos == 0 {
		o.Events = seen.control.Events
	}
	o.Table = c.table(o, build)
	forLeases := m.Allows("clock_drift") && scale.Latency < seen.scale.Latency // the few seeds with a fast network
	o.Peers = o.Peers && seen.control.PeersTalk && (!forLeases || o.Table.Applies)
	ofOtherSeeds := plan.Seed == 0 || len(plan.Params) > 0 // as in Weaken, and in an excerpt
	if o.Lasting && o.Peers && (o.Omits(plan.Seed) || ofOtherSeeds) {
		seen.calibrated.Do(func() {
			test := c.measurable(build)
			system := run.System{World: seen.scale.FastDisks().Apply(test.World), Chaos: 9 * seen.scale.Timeout, Setup: c.Setup}
			system.Build = func(s *run.Setup) { test.Build(s.World) }
			seen.essential = survey.Essential(system, c.Hang)
		})
		o.Essential = func() []string { return seen.essential }
	}
	return o
}

// withBudget is the measured scale with the age and the budget of boots of a seed of Standard.
func (c resolved) withBudget(m *measured, plan faults.Plan, recipe schedule.Recipe) timescale.Scale {
	scale, rules := m.scale, plan.Rules()
	if !rules.Has(semantics.FaultsAfterClients) {
		scale.Chaos, scale.LateWork = scale.Chaos-scale.LateWork, 0
	}
	if !c.varySeeds || !rules.Has(semantics.BootBudget) || plan.Faults != nil || c.Script != nil || len(c.Faults.Kinds) == 0 || c.noFaults {
		return scale
	}
	if plan.Start == 0 {
		scale.Age = m.control.Cost.Age(recipe.Age)
	}
	if aging, applies := c.aging(m); applies && plan.Start == 0 && rules.Has(semantics.AgedHandlers) {
		scale.Age = aging.Age(plan.Seed)
	}
	if rules.Has(semantics.SharedBoots) && !c.listsFaults {
		scale.BootSeed, scale.WarmUp = m.control.Sharing(recipe)
	}
	scale.Boots = m.control.Cost.Boots(scale.Age, func(id sim.NodeID) bool {
		return id.IsServer() || slices.ContainsFunc(c.Faults.ClientKinds, func(k faults.Kind) bool { return k != "pause" })
	})
	return scale
}

// withLongWorkload moves the fault phase of a seed to some point of a long workload. A test that sets the length of
// that phase may count on when it begins.
func (c resolved) withLongWorkload(scale timescale.Scale, plan faults.Plan) timescale.Scale {
	generated := plan.Faults == nil && c.Script == nil && len(c.Faults.Kinds) > 0 && !c.noFaults && !c.listsFaults
	switch {
	case !plan.Rules().Has(semantics.LongWorkloads):
		scale.ClientWork, scale.Unfinished = 0, false
	case generated && c.Chaos == 0 && scale.Lead == 0:
		if warmUp := scale.PointOfWork(plan.Seed); warmUp > 0 {
			scale.WarmUp, scale.BootSeed = warmUp, 0 // a shared seed would decide most of the run
		}
	}
	return scale
}

// aging is that of a test of handlers. It does not apply if the test sets the length of its fault phase or has a setup,
// since it may then count on the time at which the clients begin.
func (c resolved) aging(m *measured) (_ schedule.Aging, applies bool) {
	applies = c.varySeeds && m.scale.Quiet == 0 && m.control.Servers > 0 && c.Chaos == 0 && c.Setup == nil && !c.listsFaults
	return schedule.Aging{Timeout: m.scale.Timeout, PerMinute: m.idle.PerMinute(), Events: m.control.Events}, applies
}

// scaled derives the durations that are zero from a time scale. The longest fault lasts 4 timeouts. Without guests,
// the recovery phase is longer than the fault phase by 10 timeouts and Faults.Long.
func (c resolved) scaled(s timescale.Scale) resolved {
	world := s.Apply(sim.Config{Net: c.Net, Disk: c.Disk})
	c.Net, c.Disk, c.Adapt = world.Net, world.Disk, false
	m := &c.Faults
	quiet := s.Quiet + m.Long // the timer that Long is to outlast may have to run out
	if m.Patterns && c.Chaos == 0 {
		if m.Busy = cmp.Or(m.Busy, s.Busy()); m.Most == 0 { // the user's Chaos and Most are assumptions of the test
			m.Long = cmp.Or(m.Long, s.Long)
		}
	}
	if s.Quiet == 0 { // that of guests has the measured Long in it
		quiet = s.Chaos + 10*s.Timeout + cmp.Or(m.Long, s.Long)
	}
	c.Chaos, c.Quiet = cmp.Or(c.Chaos, s.Chaos), cmp.Or(c.Quiet, quiet)
	const least = 2 * time.Millisecond // that the planner can generate
	m.Most = cmp.Or(m.Most, max(least, m.Least, m.MinDowntime, 4*s.Timeout))
	m.Delay = cmp.Or(m.Delay, max(least, s.Timeout))
	m.Window = cmp.Or(m.Window, max(least, 2*s.Timeout))
	m.Slow = cmp.Or(m.Slow, max(least/20, 5*s.Latency))
	return c
}

// hopeless reports whether every operation of a test without a probe gives the same error, even without faults.
func (c resolved) hopeless() bool {
	return c.measured != nil && c.Probe == nil && c.measured.control.Hopeless
}
