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

// grace is the time that a search gets beside that for its records.
var grace = func(budget uint64) time.Duration {
	const least, perRecord = 15 * time.Second, 5 * time.Microsecond
	return max(least, time.Duration(min(cmp.Or(budget, shrink.DefaultBudget(false)), 1<<40))*perRecord)
}

// laterSteps divides the grace of a search into that of each later step.
const laterSteps = 3

// A guard bounds the CPU time and memory of one step. The zero guard bounds nothing.
type guard struct {
	watch *overrun.Guard // may be nil

	// minimizing is set while a search of schedules runs. That has its own guard, and this one learns of its records only afterwards.
	minimizing *atomic.Bool
}

// guard begins a step that gets one in so many parts of the grace. Costly runs count all their work, so they need no guard.
func (b Budget) guard(failed *run.Result, parts time.Duration) guard {
	if !b.Guarded || failed.Cost().Costly {
		return guard{}
	}
	return startGuard(overrun.Start(grace(b.Search)/parts, failed.World == nil))
}

func startGuard(watch *overrun.Guard) guard { return guard{watch, new(atomic.Bool)} }

// reason says why the guard has ended its step; "" if it has not.
func (g guard) reason() string { return g.watch.Reason() }

// runWork is what a run may cost beside its records, also in another process.
const runWork = 200

// subject tells the guard about each run.
func (g guard) subject(whole reduce.Subject) reduce.Subject {
	if g.watch == nil {
		return whole
	}
	return reduce.Subject{Sizes: whole.Sizes, Run: func(plan faults.Plan, o run.Options) (*run.Result, error) {
		if ask := o.Shortcuts.Minimize; ask != nil {
			ask.Allowance = g.watch.Left()
			g.minimizing.Store(true)
			defer g.minimizing.Store(false)
		}
		r, err := whole.Run(plan, o)
		if err == nil {
			g.watch.Count(r.Work() + runWork + r.Minimized.Work)
			g.watch.End(r.Minimized.Overrun)
		}
		return r, err
	}}
}

// stop is a Stop function that also asks the guard.
func (g guard) stop(own func() bool) func() bool {
	return func() bool { return own() || g.watch != nil && !g.minimizing.Load() && g.watch.Ends() }
}
