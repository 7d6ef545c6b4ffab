package simtest

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"testing"

	"distsim/faults"
	"distsim/internal/testrunner"
	"distsim/sim"
	"distsim/sim/run"
)

// firstRuns are those of a sweep's first seeds, which run again. Seeds may run in parallel.
type firstRuns struct {
	from, to uint64
	mu       sync.Mutex
	results  map[uint64]*run.Result
	done     bool

	guestsOnly bool // runs without guests are not repeated
}

// newFirstRuns is nil if there is nothing to compare: one seed alone is somebody's replay.
func newFirstRuns(o order, repeat int) *firstRuns {
	if repeat < 0 || o.from == o.to && o.chosen {
		return nil
	}
	more := min(uint64(cmp.Or(repeat, defaultRepeat)-1), o.to-o.from)
	return &firstRuns{from: o.from, to: o.from + more, results: map[uint64]*run.Result{}, guestsOnly: repeat == 0 || o.from == o.to}
}

// enter keeps a run that holds, if it is one of the first.
func (f *firstRuns) enter(o *Outcome) {
	if f == nil || o == nil || o.Failed() || o.Plan.Seed < f.from || o.Plan.Seed > f.to || f.guestsOnly && !o.Result.Guests.Any() {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.results[o.Plan.Seed] = o.Result
}

// repeat runs the first seeds again once all of them have run, the last one first: what earlier runs
// have left behind is not what it was then.
func (r *runner) repeat(t *testing.T, last uint64) (ok bool) {
	t.Helper()
	f := r.first
	if f == nil || f.done || last < f.to || f.guestsOnly && len(f.results) == 0 {
		return true
	}
	f.done = true
	if r.cfg.Repeat == 0 || r.cfg.repeatsByDefault {
		for _, seed := range testrunner.TooExpensive(slices.Collect(maps.Values(f.results))) {
			delete(f.results, seed)
		}
	}
	return t.Run("again", func(t *testing.T) {
		t.Helper()
		for seed := f.to; seed >= f.from && !t.Failed(); seed-- {
			if first := f.results[seed]; first != nil {
				r.retrace(t, seed, first)
			}
			if seed == 0 {
				break
			}
		}
	})
}

// retrace fails the test if a seed takes another course than the first time.
func (r *runner) retrace(t *testing.T, seed uint64, first *run.Result) {
	t.Helper()
	tr, err := r.cfg.trial(faults.Plan{Version: faults.Version, Seed: seed}, func(w *sim.World) { r.build(t, w) }, run.Options{})
	if err != nil {
		fatalf(t, "simtest: %v", err)
	}
	unsteady, err := run.Retrace(first, tr.again, seed == r.first.from)
	switch {
	case err != nil:
		fatalf(t, "simtest: %v", err)
	case unsteady != nil:
		errorf(t, "%s violated, seed %d\n  %v\n  see docs/design.md#determinism; to reproduce: SIM_SEEDS=%d-%d go test -run %s\n",
			run.DeterministicProperty, seed, unsteady, r.first.from, r.first.to, r.site.pattern())
	case t.Failed():
		errorf(t, "%s violated, seed %d\n  non-determinism: this seed passed, but reported the error above when it was rerun after other seeds; "+
			"look for state shared between runs", run.DeterministicProperty, seed)
	}
}
