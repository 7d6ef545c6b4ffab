package analysis

import (
	"cmp"
	"time"

	"distsim/faults"
	"distsim/faults/shrink"
	"distsim/internal/overrun"
	"distsim/sim/run"
	"distsim/sim/run/reduce"
)

// grace is the time that a search gets beside that for its records. Each later step gets a third of it.
var grace = func(budget uint64) time.Duration {
	const least, perRecord = 15 * time.Second, 5 * time.Microsecond
	return max(least, time.Duration(min(cmp.Or(budget, shrink.DefaultBudget(false)), 1<<40))*perRecord)
}

// Bounded is a subject and a Stop function for a search outside [Run], with the same bounds on its time and memory.
func Bounded(s reduce.Subject, failed *run.Result, stop func() bool) (reduce.Subject, func() bool) {
	search := begin(failed, grace(1)/3)
	return search.subject(s), search.stop(stop)
}

// A step is a part of an analysis that a guard bounds. The budget of guests counts all their work, so they have no guard.
type step struct {
	guard *overrun.Guard // may be nil
}

func begin(failed *run.Result, grace time.Duration) step {
	if failed.Guests.Any() {
		return step{}
	}
	return step{overrun.Start(grace)}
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
	return func() bool { return own() || s.guard.Ends() }
}
