package engine

import (
	"context"
	"errors"
	"slices"

	"distsim/faults"
	"distsim/internal/testrunner"
	"distsim/sim/run"
)

const (
	repeatedSeeds = 3  // how many of a hunt's first seeds run again at its end
	repeatFrom    = 20 // if it has tried so many
	mostHangs     = 3  // after which a hunt ends: what hangs keeps a processor busy
)

// note looks at an outcome as it is entered: whether it is to be repeated, and whether it hangs.
func (c *chase) note(o outcome) {
	if o.first != nil && !c.hunt.isNew(o) {
		c.first = append(c.first, o)
	}
	if o.failure != nil && o.failure.Property == run.HangProperty {
		if c.hangs++; c.hangs == mostHangs {
			c.stopAt = min(c.stopAt, o.seed)
		}
	}
}

// repeats reports whether the hunt has run enough seeds to repeat the first.
func (c *chase) repeats() bool {
	return c.rep.Ran >= repeatFrom || c.hunt.Scenario.asTest && c.rep.Ran > 1 && len(c.rep.Failures) == 0
}

func (c *chase) dropExpensive() {
	var first []*run.Result
	for _, o := range c.first {
		first = append(first, o.first)
	}
	seeds := testrunner.TooExpensive(first)
	c.first = slices.DeleteFunc(c.first, func(o outcome) bool { return slices.Contains(seeds, o.seed) })
}

// repeat runs the first seeds again, the last one first. One that takes another course after all the
// others is a failure: the code is not deterministic.
func (c *chase) repeat(ctx context.Context) {
	interrupted := errors.Is(ctx.Err(), context.Canceled)
	if c.err != nil || interrupted || c.left || !c.repeats() {
		return
	}
	if c.hunt.Scenario.asTest {
		c.dropExpensive()
	}
	for _, o := range slices.Backward(c.first) {
		values, err := c.hunt.shape(o.seed)
		if c.err = err; err != nil {
			return
		}
		plan := faults.Plan{Version: faults.Version, Seed: o.seed, Params: planParams(values)}
		again := func(opt run.Options) (*run.Result, error) {
			r, err := c.hunt.Scenario.runIn(nil, plan, Options{Records: opt.Records, Fingerprint: opt.Fingerprint, Drawn: c.hunt.Drawn, blackBox: c.hunt.BlackBox})
			if err != nil {
				return nil, err
			}
			return r.Result, nil
		}
		unsteady, err := run.Retrace(o.first, again, o.seed == c.hunt.From)
		if c.err = err; err != nil {
			return
		}
		if unsteady != nil {
			f := Failure{Seed: o.seed, Property: run.DeterministicProperty, Cause: run.DeterministicProperty, Detail: unsteady.String(), Plan: o.first.Recorded(), Report: o.report}
			c.rep.Failures = slices.Insert(c.rep.Failures, 0, f)
			if c.told.failures++; c.hunt.Found != nil {
				c.hunt.Found(f, false)
			}
			return
		}
	}
}
