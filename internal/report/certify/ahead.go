package certify

import (
	"reflect"
	"slices"
	"sync"

	"distsim/faults"
	"distsim/internal/run"
)

// ahead runs the next plans of a sample on other processors. A result counts only when the sample asks for that very run,
// so a check does not depend on their number. A nil ahead does nothing.
type ahead struct {
	run   func(faults.Plan, run.Options) (*run.Result, error)
	width int

	latest  run.Options // the next runs will probably have the same
	queue   []*earlyRun
	running sync.WaitGroup
}

// An earlyRun is a run that has begun before its sample has asked for it.
type earlyRun struct {
	index   int
	plan    faults.Plan
	options run.Options

	done   chan struct{} // closed when the rest is set
	result *run.Result
	err    error
}

// expect says that a sample of so many plans has come to one, and starts the runs from there on.
func (a *ahead) expect(next, runs int, plan func(int) faults.Plan) {
	if a == nil || a.width < 2 {
		return
	}
	a.queue = slices.DeleteFunc(a.queue, func(e *earlyRun) bool { return e.index < next })
	if next == 0 || a.latest.Witnesses != nil { // the options are unknown, or depend on the earlier runs
		return
	}
	from := next
	if n := len(a.queue); n > 0 {
		from = a.queue[n-1].index + 1
	}
	for i := from; i < min(runs, next+2*a.width); i++ { // twice as many, so that one slow run leaves no processor idle
		e := &earlyRun{index: i, plan: plan(i), options: a.latest, done: make(chan struct{})}
		a.queue = append(a.queue, e)
		a.running.Go(func() {
			defer close(e.done)
			e.result, e.err = a.run(e.plan.Clone(), e.options)
		})
	}
}

// Run replaces the function of the subject. It returns the result of an early run if there is one.
func (a *ahead) Run(plan faults.Plan, o run.Options) (*run.Result, error) {
	a.latest = o
	if len(a.queue) == 0 || !reflect.DeepEqual(a.queue[0].plan, plan) || !reflect.DeepEqual(a.queue[0].options, o) {
		return a.run(plan, o)
	}
	e := a.queue[0]
	a.queue = a.queue[1:]
	<-e.done
	return e.result, e.err
}

// forget ends a sample, and waits for its needless runs.
func (a *ahead) forget() {
	if a != nil {
		a.running.Wait()
		a.queue = nil
	}
}
