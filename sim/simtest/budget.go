package simtest

import (
	"fmt"
	"runtime"
	"slices"
	"testing"
	"time"

	"distsim/internal/advice"
	"distsim/internal/hunt"
	"distsim/sim/run"
)

const progressEvery = 15 * time.Second // of wall time

// A budget says how long a sweep goes on, and when it tells its progress.
type budget struct {
	*hunt.Budget
	told time.Time
}

// newBudget follows the first batch of seeds, which may have compiled guests. Only Standard's default number of seeds
// has a limit on CPU time. It also leaves half of the time until the deadline to the tests that follow.
func (r *runner) newBudget(o order, began, deadline time.Time) *budget {
	workers := 1
	if r.cfg.Parallel {
		workers = runtime.GOMAXPROCS(0)
	}
	b := &budget{Budget: hunt.StartBudget(r.meter, workers)}
	b.told = b.Began
	spare := deadline.Sub(b.Began) / 20
	b.CPU.Time = o.cpuTime
	switch {
	case o.keepOn > 0:
		b.Until = began.Add(o.keepOn)
	case r.cfg.hasDefaultBudget() && !o.chosen && o.cpuTime == 0:
		b.CPU, spare = hunt.DefaultCPULimit(), deadline.Sub(b.Began)/2
	}
	if !deadline.IsZero() {
		b.Deadline = deadline.Add(-spare)
	}
	return b
}

// spareTimeForReports leaves half of the time until go test's timeout to the failures that a sweep has put off.
func (b *budget) spareTimeForReports(timeout time.Time) {
	if half := b.Began.Add(timeout.Sub(b.Began) / 2); !timeout.IsZero() && half.Before(b.Deadline) {
		b.Deadline = half
	}
}

// awaitsDemand reports whether some coverage that the test requires of all its seeds has not been reached.
func (s *sightings) awaitsDemand() bool {
	return slices.ContainsFunc(s.coverage.Open(), func(d run.Demanded) bool { return d.Enough == standardSeeds })
}

// progress is a line for a sweep that has said nothing for a while, or "".
func (b *budget) progress(test, found string, from, last uint64) string {
	if b.Last.Sub(b.told) < progressEvery {
		return ""
	}
	b.told = b.Last
	return fmt.Sprintf("simtest: %s: %s in seeds %d-%d so far (%v)\n", test, found, from, last, b.Last.Sub(b.Began).Round(time.Second))
}

// stopEarly notes why a sweep has stopped. The seeds that fit into the default budget count as all seeds of the test,
// for the required coverage. Seeds that the user has asked for must all run.
func (r *runner) stopEarly(t testing.TB, o order, b *budget, why hunt.Ending) {
	t.Helper()
	switch {
	case why == hunt.TimeIsUp:
		return
	case why == hunt.BudgetSpent:
		r.seen.StoppedBy = b.CPU.String() + advice.RunMoreSeeds.After("; ", r.cfg.audience)
	case b.CPU.Time > 0 || o.keepOn > 0 || len(r.ledger.groups.All) > 0:
		r.seen.StoppedBy = "stopped in time for go test's -timeout"
	default:
		errorf(t, "simtest: go test's timeout leaves no time for all of seeds %d-%d; raise its -timeout flag, or run fewer seeds", o.from, o.to)
		return
	}
	for i := range r.seen.coverage.Demands {
		if d := &r.seen.coverage.Demands[i]; why == hunt.BudgetSpent && b.CPU.Default && d.Enough == standardSeeds {
			d.Enough = d.Runs
		}
	}
}

// testDeadline is when go test gives up; zero: never.
func testDeadline(t testing.TB) (deadline time.Time) {
	if test, ok := t.(*testing.T); ok {
		deadline, _ = test.Deadline()
	}
	return deadline
}

// timeoutShare is how much of the time until go test's timeout one step of an analysis may take.
func timeoutShare(t testing.TB) time.Duration {
	const noTimeout = 1000 * time.Hour
	if deadline := testDeadline(t); !deadline.IsZero() {
		return time.Until(deadline) / 2
	}
	return noTimeout
}
