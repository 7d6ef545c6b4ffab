package engine

import (
	"context"
	"errors"
	"slices"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/sim/run"
)

// repeatFrom is how many seeds a hunt of a scenario must have tried to repeat the first.
const repeatFrom = 20

// keepFirst keeps a run that is to be repeated.
func (c *chase) keepFirst(o outcome) {
	if o.first != nil && !c.rep.isNew(o) {
		c.first.Keep(o.first)
		c.theirs[o.seed] = o.report
	}
}

// repeats reports whether the hunt has run enough seeds to repeat the first.
func (c *chase) repeats() bool {
	return c.rep.Ran >= repeatFrom || c.hunt.Scenario.Test != nil && c.rep.Ran > 1 && len(c.rep.Failures) == 0
}

// repeat runs the first seeds again. One that takes another course is a failure: the code is not deterministic.
func (c *chase) repeat(ctx context.Context) {
	interrupted := errors.Is(ctx.Err(), context.Canceled)
	if c.err != nil || interrupted || c.left || !c.repeats() {
		return
	}
	if !c.affordsRepeat() {
		c.rep.Test.Unrepeated = true
		return
	}
	if c.hunt.Scenario.Test != nil {
		c.first.DropExpensive()
	}
	if c.hunt.Simctl.Notef != nil && c.first.IsCostly() {
		c.hunt.Simctl.Notef("running a seed again without the cache of boots, to check that it repeats")
	}
	for r, err := range c.first.Run(c.hunt.again) {
		if err != nil {
			c.err = err
			return
		}
		if r.Unsteady != nil {
			c.failUnsteady(r)
			return
		}
	}
}

// again runs a seed once more, in a world of its own.
func (h *Hunt) again(plan faults.Plan, opt run.Options) (*run.Result, error) {
	if plan.Faults == nil {
		values, err := h.shape(plan.Seed)
		if err != nil {
			return nil, err
		}
		plan.Params = planParams(values)
	}
	return h.Scenario.resultIn(nil, plan, Options{Records: opt.Records, Fingerprint: opt.Fingerprint, Drawn: h.Drawn, blackBox: h.BlackBox, Shortcuts: opt.Shortcuts})
}

func (c *chase) failUnsteady(r hunt.Repeat) {
	const property = run.DeterministicProperty
	seed := r.First.Plan.Seed
	f := Failure{Seed: seed, Property: property, Cause: property, Detail: r.Unsteady.String(), Plan: r.First.Recorded(), Report: c.theirs[seed]}
	c.rep.Failures = slices.Insert(c.rep.Failures, 0, f)
	c.told.failures++
	c.hunt.tellFailure(f)
}
