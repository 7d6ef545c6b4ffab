package hunt

import (
	"fmt"
	"time"

	"distsim/internal/resources/cputime"
	"distsim/internal/run"
)

// DefaultCPUTime is the budget of a standard test whose user has chosen no limit.
const DefaultCPUTime = 40 * time.Second

// A Meter reads the wall clock and the CPU time of this process and its guests. Tests replace it.
type Meter func() (now time.Time, cpu time.Duration)

// RealMeter is that of the real machine.
func RealMeter() (time.Time, time.Duration) { return time.Now(), CPUTime() }

// CPUTime is that of this process, and of its children that have ended.
func CPUTime() time.Duration { return cputime.Used() }

// LiveMeter is RealMeter for readings in the middle of a run: it includes the guests that are still running.
func LiveMeter() (time.Time, time.Duration) { return time.Now(), CPUTime() + liveCPUTime() }

// A CPULimit is the CPU time that the seeds of a hunt may take. The zero value is no limit.
type CPULimit struct {
	Time time.Duration

	// Default says that the user has not chosen it. It then limits the counted work of the runs, and no clock is read, so
	// that every machine runs the same seeds.
	Default bool
}

// DefaultCPULimit is the limit with DefaultCPUTime.
func DefaultCPULimit() CPULimit { return CPULimit{DefaultCPUTime, true} }

func (l CPULimit) String() string {
	if l.Default {
		return fmt.Sprintf("the default budget, an estimated %v of CPU time", l.Time)
	}
	return fmt.Sprintf("the budget of %v of CPU time", l.Time)
}

// A Budget says how long a hunt goes on. It decides only how many seeds or cells run, never what one does.
type Budget struct {
	CPU      CPULimit
	Until    time.Time     // zero: no limit
	Deadline time.Time     // by which the last seed must have ended; zero: none
	Before   time.Duration // of the CPU time, by earlier processes

	Began, Last time.Time     // of the readings
	Spent       time.Duration // of the CPU time, with Before

	read     Meter
	workers  int
	beganCPU time.Duration
	slowest  time.Duration // of the times between two readings
}

// An Ending is why a hunt stops before its last seed.
type Ending int

// The endings.
const (
	GoesOn Ending = iota
	TimeIsUp
	BudgetSpent
	DeadlineNear
)

// StartBudget returns one without limits. The CPU time of this process counts only as far as so many workers have
// had the wall time for it, since the rest is that of other tests.
func StartBudget(read Meter, workers int) *Budget {
	b := &Budget{read: read, workers: workers}
	b.Began, b.beganCPU = read()
	b.Last = b.Began
	return b
}

// After is called after each seed or batch, with the counted work so far.
func (b *Budget) After(work time.Duration) Ending {
	now, cpu := b.read()
	b.slowest, b.Last = max(b.slowest, now.Sub(b.Last)), now
	b.Spent = b.Before + min(cpu-b.beganCPU, now.Sub(b.Began)*time.Duration(b.workers))
	if b.CPU.Default {
		b.Spent = work
	}
	switch {
	case !b.Until.IsZero() && !now.Before(b.Until):
		return TimeIsUp
	case b.CPU.Time > 0 && b.Spent >= b.CPU.Time:
		return BudgetSpent
	case !b.Deadline.IsZero() && !now.Add(b.slowest).Before(b.Deadline):
		return DeadlineNear
	}
	return GoesOn
}

// misses reports whether a hunt will clearly not end by the deadline, if it has done some share of its seeds. The first seeds
// are slower than the rest, and a machine may be busy for a while. So it waits for some evidence, and allows for the rest to
// go twice as fast.
func (b *Budget) misses(done float64) bool {
	const evidence, speedUp = 10 * time.Second, 2
	taken := b.Last.Sub(b.Began)
	if b.Deadline.IsZero() || done <= 0 || taken < min(evidence, b.Deadline.Sub(b.Began)/10) {
		return false
	}
	return float64(taken)*(1-done)/done > speedUp*float64(b.Deadline.Sub(b.Last))
}

// CountedWork is what a run takes from a default budget.
func CountedWork(r *run.Result) uint64 {
	return r.Work() + r.GuestWork*r.Cost().Surcharge/100
}

// WorkTime is about the CPU time of some counted work.
func WorkTime(work uint64) time.Duration { return time.Duration(work) * time.Microsecond }
