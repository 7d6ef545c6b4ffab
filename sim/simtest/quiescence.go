package simtest

import (
	"cmp"
	"time"

	"distsim/faults"
	"distsim/internal/run"
)

// stated is what Config.AtRest states, or nil. A server that has restarted shows its work within a timeout; 0:
// that is not known.
func (c resolved) stated(timeout time.Duration) *run.Rest {
	if c.AtRest == nil {
		return nil
	}
	bound := cmp.Or(c.RestWithin, c.Quiet)
	return &run.Rest{Open: c.AtRest, Bound: bound, Hold: cmp.Or(timeout, bound/10), NoDeadline: c.guessesQuiet && c.RestWithin == 0}
}

// Without Config.AtRest, one in so many seeds goes on for as long as a message is repeated in every two timeouts,
// up to so many timeouts.
const (
	watchEvery    = 4
	watchTimeouts = 100
)

// watches reports whether a plan is one of those seeds. It has no parameters, so the runs without faults have been made.
func (c resolved) watches(plan faults.Plan) bool {
	return c.AtRest == nil && c.ExtraChecks && c.summarized && len(plan.Params) == 0 && plan.Faults == nil &&
		plan.Seed%watchEvery == 1 && c.measured.idle.Known
}
