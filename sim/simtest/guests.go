package simtest

import (
	"fmt"
	"os"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink/reruns"
)

// guestShrink is the default for shrinking a run with guests, which costs a hundred times more than one without.
// It is the least that pays for reruns.Enough runs. Explaining, ranking and certifying get a third of it each. Like
// SIM_SHRINK, it is counted in work and not by a clock.
const guestShrink = reruns.Full * (time.Second / recordsPerSecond)

// work is how many records a processor simulates in a time. It is never 0, which would mean a default budget.
func work(d time.Duration) uint64 { return max(uint64(d.Seconds()*recordsPerSecond), 1) }

// budgets are the work for shrinking a failed run, and that for each later step. Seeds in parallel share the
// budget, unless the test has guests or keeps going.
func (r *runner) budgets(failed *run.Result, limit time.Duration) (shrink, later uint64) {
	if failed.Cost().Costly && os.Getenv("SIM_SHRINK") == "" {
		limit = guestShrink
	}
	switch {
	case failed.Cost().Costly:
		return work(limit), work(limit / 3)
	case r.inBatches() && !r.hunt.KeepGoing:
		limit /= parallelShare
	}
	return work(limit), work(limit)
}

// inBatches reports whether the runs are now seeds in parallel. Saved plans, a single seed and rapid's checks are not.
func (r *runner) inBatches() bool {
	return r.parallel && !r.began.IsZero() && r.order.from != r.order.to
}

// announce says how long the analysis of a run with guests takes, if it uses up its budgets.
func announce(t testing.TB, p analysis.Pace, shrink, later uint64, faults int, shrinks bool) {
	const usualFaults = 3 // after shrinking
	var all time.Duration
	if shrinks {
		all, faults = p.Search(shrink)+p.Reruns(later), min(faults, usualFaults)
	}
	all += p.Explain(later, faults) + p.Reruns(later)
	fmt.Print(printable("simtest: %s fails; analyzing it takes up to about %v (SIM_SHRINK=0 skips that)\n", t.Name(), analysis.About(all)))
}

// skipUnsupported skips a run whose world cannot be built here, such as one with guests on macOS.
func (r *runner) skipUnsupported(t testing.TB, err error) {
	t.Helper()
	if guests.SkipsTest(err) {
		r.unsupported.Store(&err)
		t.Skip(err)
	}
}
