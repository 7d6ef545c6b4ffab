package simtest

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/doubt"
	"distsim/internal/plan/faultkind"
	"distsim/internal/run"
	"distsim/sim"
)

// A test that states no bound for its clocks claims that they are exact, perhaps without knowing. If its nodes read the wall
// clock, some passing seeds run again with skew. Only a violation there raises a doubt.

// statesClocks reports whether the test has said how wrong a wall clock may be.
func (c resolved) statesClocks() bool {
	return c.Faults.ClockSkew || slices.ContainsFunc(faultkind.In[faults.Kind](faultkind.ClockJump), c.Faults.Allows)
}

// clockExperiment is run.System.Experiment for the plan of a seed; nil if there is nothing to find out.
func (c resolved) clockExperiment(plan faults.Plan, build func(w *sim.World)) func() doubt.List {
	if !c.ExtraChecks || !c.generatesScenes(plan) || len(plan.Params) > 0 || c.statesClocks() {
		return nil
	}
	control := c.measure(build).control
	if control.ReadsWall == "" && (control.FollowsWall == nil || c.Probe != nil) {
		return nil
	}
	return func() doubt.List { return c.trySkew(plan, build) }
}

// trySkew runs a seed as the test would with an offset of one timeout, if that seed is then made for bugs of clocks.
func (c resolved) trySkew(plan faults.Plan, build func(w *sim.World)) doubt.List {
	measured := c.measure(build)
	offset, skewed := measured.scale.Timeout, c
	skewed.Config = c.WithClockSkew(c.Faults.DriftPPM, offset)
	system, params, err := skewed.adapted(plan, build)
	if err != nil || !system.Settings.Handovers || measured.control.ReadsWall == "" && !measured.control.FollowsWall(build) {
		return nil
	}
	plan.Params = params
	options := run.Options{Budget: c.Budget, Hang: c.Hang}
	result, err := system.Run(plan, options)
	if err != nil || !result.Verdict().Broken() {
		return nil
	}
	exact := result.Plan.Clone()
	exact.Faults = slices.DeleteFunc(exact.Faults, func(e faults.Entry) bool { return e.Fault.Kind() == "clock_offset" })
	control, err := system.Run(exact, options)
	if err != nil {
		return nil
	}
	return doubt.List{c.doubtOfSkew(result.Headline().Property, offset, control.Verdict().Broken())}.InRun(plan.Seed)
}

// doubtOfSkew says how to see the violation. One that needs no skew must not be dismissed by stating exact clocks.
func (c resolved) doubtOfSkew(property string, offset time.Duration, failsAnyway bool) doubt.Doubt {
	if failsAnyway {
		return doubt.New(doubt.ExactClocks, advice.ShowClockSkew.For(c.audience),
			"%s is violated under a bound of %v for wall clocks, and the other faults of that run are enough for a violation", property, offset)
	}
	return doubt.New(doubt.ExactClocks, advice.StateClockSkew.For(c.audience),
		"%s is violated under a bound of %v for wall clocks, and the test states none", property, offset)
}
