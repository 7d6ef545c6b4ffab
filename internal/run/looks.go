package run

import (
	"reflect"
	"slices"
	"sync"

	"distsim/faults"
	"distsim/internal/check/lookahead"
)

// Looks remembers how far the latest plans of one system have run on in vain. That costs ten times as much as such a
// run itself, and a report repeats the run several times. The zero value is ready, also for parallel use.
type Looks struct {
	mu     sync.Mutex
	latest []looked
}

type looked struct {
	plan   faults.Plan
	record *lookahead.Record
}

// Add remembers a whole run of handlers.
func (l *Looks) Add(r *Result) {
	const most = 4
	if r == nil || !r.Evidence().Memory || !slices.ContainsFunc(r.looks, func(x lookahead.Look) bool { return x.InVain }) {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.latest = append(l.latest[max(len(l.latest)-most+1, 0):], looked{runOf(r.Plan), r.Lookahead()})
}

// Run calls run for a plan, with Options.Repeats if that is known and the options ask for a whole run.
func (l *Looks) Run(plan faults.Plan, opt Options, run func(Options) (*Result, error)) (*Result, error) {
	watched := Options{World: opt.World, Records: opt.Records, FreezeCheck: opt.FreezeCheck, Fields: opt.Fields, Display: opt.Display, Observer: opt.Observer}
	if plan.Faults == nil || !reflect.DeepEqual(opt, watched) {
		return run(opt)
	}
	key := runOf(plan)
	l.mu.Lock()
	if i := slices.IndexFunc(l.latest, func(x looked) bool { return reflect.DeepEqual(x.plan, key) }); i >= 0 {
		opt.Repeats = l.latest[i].record
	}
	l.mu.Unlock()
	r, err := run(opt)
	if err == nil && opt.Repeats == nil && opt.Observer == nil { // an observer may change steps
		l.Add(r)
	}
	return r, err
}

// runOf is a copy of a plan without the parts that do not affect its run.
func runOf(p faults.Plan) faults.Plan {
	p = p.Clone()
	p.Expect, p.Comments, p.Scenario = nil, faults.Plan{}.Comments, ""
	return p
}
