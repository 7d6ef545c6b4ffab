package simtest

import (
	"fmt"
	"runtime"
	"slices"
	"testing"
	"time"

	"distsim/sim/run"
	"distsim/sim/simtest/bench"
)

const (
	sweepBudget   = 40 * time.Second // of CPU time, for the seeds of Standard
	progressEvery = 15 * time.Second // of wall time
)

// A meter reads the wall clock and the CPU time of this process and its guests. Tests replace it.
type meter func() (now time.Time, cpu time.Duration)

func realMeter() (time.Time, time.Duration) {
	return time.Now(), time.Duration(bench.CPUTime()) + childrenCPU()
}

// A budget says how long a sweep goes on. It decides only how many seeds run, never what a seed does.
type budget struct {
	read     meter
	cpu      time.Duration // 0: no limit
	workers  int           // how many seeds run at once
	until    time.Time     // the end of SIM_TIME; zero: none
	deadline time.Time     // by which to stop for go test's timeout; zero: none

	began, last, told time.Time
	beganCPU          time.Duration
	slowest           time.Duration // of the batches so far
	before, spent     time.Duration // of the CPU time: by earlier processes, and in all
}

// An ending is why a sweep stops before its last seed.
type ending int

const (
	goesOn ending = iota
	timeIsUp
	budgetSpent
	deadlineNear
)

// startBudget returns one without limits.
func startBudget(read meter, workers int) *budget {
	b := &budget{read: read, workers: workers}
	b.began, b.beganCPU = read()
	b.last, b.told = b.began, b.began
	return b
}

func (b *budget) name() string { return fmt.Sprintf("the default budget of %v of CPU time", b.cpu) }

// newBudget follows the first batch of seeds, which may have compiled guests. Only Standard's default number of seeds
// has a limit on CPU time. It also leaves half of the time until the deadline to the tests that follow.
func (r *runner) newBudget(o order, began, deadline time.Time) *budget {
	b := startBudget(r.meter, 1)
	if r.cfg.Parallel {
		b.workers = runtime.GOMAXPROCS(0)
	}
	spare := deadline.Sub(b.began) / 20
	switch {
	case o.keepOn > 0:
		b.until = began.Add(o.keepOn)
	case r.cfg.standard && r.cfg.Seeds == standardSeeds && !o.chosen:
		b.cpu, spare = sweepBudget, deadline.Sub(b.began)/2
	}
	if !deadline.IsZero() {
		b.deadline = deadline.Add(-spare)
	}
	return b
}

// after is called after each batch, with the estimated work of the guests so far. The CPU time of other tests in this
// process counts only as far as this one has had the wall time for it. While required coverage is awaited
// it does not count at all, or the verdict would depend on the machine.
func (b *budget) after(guestWork time.Duration, awaiting bool) ending {
	now, cpu := b.read()
	b.slowest, b.last = max(b.slowest, now.Sub(b.last)), now
	b.spent = guestWork
	if !awaiting {
		b.spent = max(b.spent, b.before+min(cpu-b.beganCPU, now.Sub(b.began)*time.Duration(b.workers)))
	}
	switch {
	case !b.until.IsZero() && !now.Before(b.until):
		return timeIsUp
	case b.cpu > 0 && b.spent >= b.cpu:
		return budgetSpent
	case !b.deadline.IsZero() && !now.Add(b.slowest).Before(b.deadline):
		return deadlineNear
	}
	return goesOn
}

// spareTimeForReports leaves half of the time until go test's timeout to the failures that a sweep has put off.
func (b *budget) spareTimeForReports(timeout time.Time) {
	if half := b.began.Add(timeout.Sub(b.began) / 2); !timeout.IsZero() && half.Before(b.deadline) {
		b.deadline = half
	}
}

// awaitsDemand reports whether some coverage that the test requires of all its seeds has not been reached.
func (s *sightings) awaitsDemand() bool {
	return slices.ContainsFunc(s.coverage.Open(), func(d run.Demanded) bool { return d.Enough == standardSeeds })
}

// progress is a line for a sweep that has said nothing for a while, or "".
func (b *budget) progress(test, found string, from, last uint64) string {
	if b.last.Sub(b.told) < progressEvery {
		return ""
	}
	b.told = b.last
	return fmt.Sprintf("simtest: %s: %s in seeds %d-%d so far (%v)\n", test, found, from, last, b.last.Sub(b.began).Round(time.Second))
}

// stopEarly notes why a sweep has stopped. The seeds that fit into the default budget count as all seeds of the test,
// for the required coverage. Seeds that the user has asked for must all run.
func (r *runner) stopEarly(t testing.TB, o order, b *budget, why ending) {
	t.Helper()
	switch {
	case why == timeIsUp:
		return
	case why == budgetSpent:
		r.seen.StoppedBy = b.name() + "; SIM_SEEDS or SIM_TIME runs more"
	case b.cpu > 0 || o.keepOn > 0 || len(r.ledger.groups) > 0:
		r.seen.StoppedBy = "stopped in time for go test's -timeout"
	default:
		errorf(t, "simtest: go test's timeout leaves no time for all of seeds %d-%d; raise its -timeout flag, or run fewer seeds", o.from, o.to)
		return
	}
	for i := range r.seen.coverage.Demands {
		if d := &r.seen.coverage.Demands[i]; why == budgetSpent && d.Enough == standardSeeds {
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
