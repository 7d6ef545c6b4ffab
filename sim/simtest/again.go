package simtest

import (
	"cmp"
	"testing"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/sim"
	"distsim/sim/run"
)

// firstRuns are those of a sweep's first seeds, which run again. The zero value has none.
type firstRuns struct {
	hunt.Repeats
	done       bool
	guestsOnly bool // runs without guests are not repeated
}

// cover chooses the seeds. One seed alone is a replay, so it is not repeated.
func (f *firstRuns) cover(o order, repeat int) {
	if repeat < 0 || o.from == o.to && o.chosen {
		return
	}
	f.From, f.Count = o.from, 1+min(uint64(cmp.Or(repeat, hunt.RepeatedSeeds)-1), o.to-o.from)
	f.guestsOnly = repeat == 0 || o.from == o.to
}

func (f *firstRuns) last() uint64 { return f.From + f.Count - 1 }

// enter keeps a run that holds, if it is one of the first.
func (f *firstRuns) enter(o *Outcome) {
	if o != nil && !o.Failed() && (!f.guestsOnly || o.Result.Guests.Any()) {
		f.Keep(o.Result)
	}
}

// repeat runs the first seeds again once all of them have run.
func (r *runner) repeat(t *testing.T, last uint64) (ok bool) {
	t.Helper()
	f := &r.first
	if f.Count == 0 || f.done || last < f.last() || f.guestsOnly && f.Empty() {
		return true
	}
	f.done = true
	if r.cfg.Repeat == 0 || r.cfg.repeatsByDefault {
		f.DropExpensive()
	}
	return t.Run("again", r.retrace)
}

// retrace fails the test if a seed takes another course than the first time.
func (r *runner) retrace(t *testing.T) {
	t.Helper()
	again := func(plan faults.Plan, opt run.Options) (*run.Result, error) {
		tr, err := r.cfg.trial(plan, func(w *sim.World) { r.build(t, w) }, run.Options{})
		if err != nil {
			return nil, err
		}
		return tr.again(nil, opt)
	}
	for x, err := range r.first.Run(again) {
		switch seed := x.First.Plan.Seed; {
		case err != nil:
			fatalf(t, "simtest: %v", err)
		case x.Unsteady != nil:
			errorf(t, "%s violated, seed %d\n  %v\n  see docs/design.md#determinism; to reproduce: SIM_SEEDS=%d-%d go test -run %s\n",
				run.DeterministicProperty, seed, x.Unsteady, r.first.From, r.first.last(), r.site.pattern())
		case t.Failed():
			errorf(t, "%s violated, seed %d\n  non-determinism: this seed passed, but reported the error above when it was rerun after other seeds; "+
				"look for state shared between runs", run.DeterministicProperty, seed)
		}
		if t.Failed() {
			return
		}
	}
}
