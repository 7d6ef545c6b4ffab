package engine

import (
	"context"
	"slices"

	"distsim/internal/hunt"
	"distsim/internal/report/cause"
	"distsim/internal/run"
)

// confirm makes the hunt's first failure a violation of determinism if further runs do not all repeat it.
func (c *chase) confirm(ctx context.Context) {
	o, h, failures := c.unconfirmed, c.hunt, c.rep.Failures
	unrepeatable := func(x Failure) bool { return cause.Unknowable(x.Names().Narrow) != "" } // such as a hang
	if o == nil || c.err != nil || ctx.Err() != nil || slices.ContainsFunc(failures, unrepeatable) {
		return
	}
	difference, err := hunt.Confirm(o.failed, func(opt run.Options) (*run.Result, error) {
		return h.Scenario.execute(o.plan, opt, Options{Drawn: h.draws(o.plan.Seed), blackBox: h.BlackBox})
	})
	i := slices.IndexFunc(failures, func(x Failure) bool { return x.Seed == o.seed })
	if err != nil || difference == "" || i < 0 { // after an error, the failure stands
		return
	}
	c.loop.Lock()
	defer c.loop.Unlock()
	x := &failures[i]
	x.Also = x.symptoms()
	x.Property, x.Cause, x.NarrowCause = run.DeterministicProperty, run.DeterministicProperty, ""
	x.Detail = "non-determinism: a further run of the same plan diverged: " + difference + "; look for " + hunt.UsualSuspects + run.LibraryHint(o.failed)
}
