package analysis

import (
	"cmp"
	"sync/atomic"
	"time"

	"distsim/faults"
	"distsim/internal/resources/overrun"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
)

// grace is the time that a search gets beside that for its records. Each later step gets a third of it.
var grace = func(budget uint64) time.Duration {
	const least, perRecord = 15 * time.Second, 5 * time.Microsecond
	return max(least, time.Duration(min(cmp.Or(budget, shrink.DefaultBudget(false)), 1<<40))*perRecord)
}

// Bounded gives a search outside [Run] the bounds of a later step. reason says afterwards why those have ended it, or is "".
func Bounded(s reduce.Subject, failed *run.Result, stop func() bool) (_ reduce.Subject, _ func() bool, reason func() string) {
	search := begin(failed, grace(1)/3)
	return search.subject(s), search.stop(stop), search.guard.Reason
}

// A step is a part of an analysis that a guard bounds. The budget of guests counts all their work, so they have no guard.
type step struct {
	guard *overrun.Guard // may be nil

	// minimizing is set while a search of schedules runs. That has its own guard, and this one learns of its records only afterwards.
	minimizing *atomic.Bool
}

func begin(failed *run.Result, grace time.Duration) step {
	if failed.Cost().Costly {
		return step{}
	}
	return step{overrun.Start(grace, failed.World == nil), new(atomic.Bool)}
}

// runWork is what a run may cost beside its records, also in another process.
const runWork = 200

// subject tells the guard about each run.
func (s step) subject(whole reduce.Subject) reduce.Subject {
	if s.guard == nil {
		return whole
	}
	return reduce.Subject{Sizes: whole.Sizes, Run: func(plan faults.Plan, o run.Options) (*run.Result, error) {
		if ask := o.Shortcuts.Minimize; ask != nil {
			ask.Allowance = s.guard.Left()
			s.minimizing.Store(true)
			defer s.minimizing.Store(false)
		}
		r, err := whole.Run(plan, o)
		if err == nil {
			s.guard.Count(r.Work() + runWork + r.Minimized.Work)
			s.guard.End(r.Minimized.Overrun)
		}
		return r, err
	}}
}

// stop is a Stop function that also asks the guard.
func (s step) stop(own func() bool) func() bool {
	return func() bool { return own() || s.guard != nil && !s.minimizing.Load() && s.guard.Ends() }
}
