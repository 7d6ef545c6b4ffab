package simtest

import (
	"fmt"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/internal/shrink/reruns"
)

// guestShrink is the default for shrinking a run with guests, which costs a hundred times more than one without.
// It is the least that pays for reruns.Enough runs. Explaining, ranking and certifying get a third of it each. Like
// SIM_SHRINK, it is counted in work and not by a clock.
const guestShrink = reruns.Full * (time.Second / recordsPerSecond)

// guestLimit is a budget for shrinking as it applies to guests.
func guestLimit(limit time.Duration) time.Duration {
	if isDefaultShrink(limit) {
		return guestShrink
	}
	return limit
}

// work is how many records a processor simulates in a time. It is never 0, which would mean a default budget.
func work(d time.Duration) uint64 { return max(uint64(d.Seconds()*recordsPerSecond), 1) }

// budgets are the work for the analysis of a failed run. Seeds in parallel share it, unless the test has guests or keeps going.
func (r *runner) budgets(failed *run.Result, limit time.Duration) analysis.Budget {
	if failed.Cost().Costly {
		limit = guestLimit(limit)
		return analysis.Budget{Search: work(r.inputBudget.forReport(limit)), Later: work(limit / 3)}
	}
	first, effort := min(limit, analysis.LongestSearch), uint64(reduce.DefaultEffort)
	if !isDefaultShrink(limit) {
		effort = reduce.EffortFor(limit - first)
	}
	if r.inBatches() && !r.hunt.KeepGoing {
		first, effort = first/parallelShare, effort/parallelShare
	}
	return analysis.Budget{Search: work(first), Effort: effort, Later: work(first)}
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
