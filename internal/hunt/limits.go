package hunt

import (
	"cmp"
	"math"
	"time"

	"distsim/internal/plan/matrix"
)

// Limits end a hunt before its last seed. The zero value has none.
//
// Most hunts ask between seeds. A seed of a fault matrix can take minutes, so such a test also asks between cells. A limit
// that its user has set then covers the whole command: the preparation counts, and time is kept for what follows the last cell.
type Limits struct {
	CPU     CPULimit
	For     time.Duration // of real time; 0: none
	Timeout time.Time     // when go test ends the process; zero: never

	Meter      Meter // nil: the session reads no clock, and no limit applies
	Workers    int   // see StartBudget
	AfterFirst bool  // the CPU time of the first job is free, as it may compile guests

	Before   Spent // by the seeds of earlier processes
	Prepared Spent // by the command before its seeds
	Cost     Cost  // of the test's run without faults, if it was measured

	// Owed is how many runs a test must make to pass, unless the default budget ends it before. It is 0 if the user has set
	// a limit of time, so that any number will do.
	Owed uint64

	began time.Time
}

func (s *Session) startLimits() {
	l := &s.Limits
	if l.Meter == nil {
		return
	}
	l.began, _ = l.Meter()
	if l.Cost.HasMatrix() {
		l.Before.Wall += l.Prepared.Wall
	}
	if l.Cost.HasMatrix() && !l.CPU.Default {
		l.Before.CPU += l.Prepared.CPU
	}
	if !l.AfterFirst {
		s.Budget = StartBudget(l.Meter, l.Workers)
	}
}

// Enough is asked between seeds. It reads the meter, and reports whether a limit has been reached, or go test's timeout
// will clearly come too early.
func (s *Session) Enough() bool {
	if !s.reachesLimit() && s.Budget != nil && s.Limits.Owed > 0 && !s.failed && s.Budget.misses(s.done()) {
		s.Ending = DeadlineNear
	}
	return s.Ending != GoesOn
}

func (s *Session) reachesLimit() bool {
	l := &s.Limits
	if l.Meter == nil {
		return false
	}
	if s.Budget == nil {
		s.Budget = StartBudget(l.Meter, l.Workers)
	}
	b := s.Budget
	b.CPU, b.Before = l.CPU, l.Before.CPU
	if !l.CPU.Default {
		b.CPU.Time -= s.reserve(l.CPU.Time)
	}
	if l.For > 0 {
		b.Until = l.began.Add(l.For - l.Before.Wall - s.reserve(l.For))
	}
	if !l.Timeout.IsZero() {
		b.Deadline = l.Timeout.Add(-s.spare(l.Timeout.Sub(b.Began)))
	}
	s.Ending = cmp.Or(s.Ending, b.After(WorkTime(s.work)))
	return s.Ending != GoesOn
}

// done is the share of the owed runs that have been made.
func (s *Session) done() float64 {
	share := float64(s.ran-s.extra) / float64(s.Limits.Owed)
	if cpu := s.Limits.CPU; cpu.Default {
		return max(share, float64(WorkTime(s.work))/float64(cpu.Time))
	}
	return share
}

// Outlook estimates how many runs are left, and the time of each in one process. Both are 0 until a run has ended.
func (s *Session) Outlook() (runs uint64, each time.Duration) {
	b := s.Budget
	if b == nil || s.ran == 0 {
		return 0, 0
	}
	each = max(WorkTime(s.work), b.Last.Sub(b.Began), time.Microsecond) / time.Duration(s.ran)
	if s.Limits.Owed == 0 { // a limit of time ends the hunt
		return math.MaxUint32, each
	}
	return uint64(min(math.Ceil(float64(s.ran)*max(1/s.done()-1, 0)), math.MaxUint32)), each
}

// TooSlow reports whether go test's timeout has kept the test from making the runs that it owes.
func (s *Session) TooSlow() bool { return s.Ending == DeadlineNear && s.Limits.Owed > 0 && !s.failed }

// Affordable is a number of runs that takes at most half of the time that the test had, at the pace so far.
func (s *Session) Affordable() uint64 {
	b := s.Budget
	if b == nil || !b.Last.After(b.Began) {
		return 1
	}
	fitting := float64(s.ran-s.extra) * float64(s.Limits.Timeout.Sub(b.Began)/2) / float64(b.Last.Sub(b.Began))
	return uint64(max(fitting, 1))
}

// BudgetIsSpent reports whether the runs that have been entered use up a default budget. Later ones then do not count, even
// if they have ended already.
func (s *Session) BudgetIsSpent() bool {
	return s.Limits.CPU.Default && WorkTime(s.work) >= s.Limits.CPU.Time
}

// EndsSeed is asked between the cells of a seed, with the work of that seed so far. A default budget cuts a seed short only
// if that alone has spent it, since other seeds may be running in parallel.
func (s *Session) EndsSeed(work uint64) bool {
	cpu := s.Limits.CPU
	return cpu.Default && matrix.TimeOf(work) >= cpu.Time || s.reachesLimit()
}

// spare is the part of the time until go test's timeout that the seeds leave. A test with failures leaves half to their reports.
func (s *Session) spare(all time.Duration) time.Duration {
	if s.failed {
		return all / 2
	}
	return all / 20
}

// reserve is the part of a limit that is kept for the last checks of a batch, and for the repetition of a seed.
func (s *Session) reserve(limit time.Duration) time.Duration {
	if !s.Limits.Cost.HasMatrix() {
		return 0
	}
	kept := s.Limits.Cost.LastChecks()
	if s.affordsRepeat() && !s.failed {
		kept += s.costOfRepeat()
	}
	return min(kept, limit/2)
}

// costOfRepeat is that of the cheapest run that is kept.
func (s *Session) costOfRepeat() time.Duration {
	var least uint64
	for _, r := range s.first {
		least = min(cmp.Or(least, r.Run.GuestWork), r.Run.GuestWork)
	}
	return s.Limits.Cost.OfRepeat(least)
}

// affordsRepeat reports whether the repetition of a seed takes only a small part of the limits that the user has set.
func (s *Session) affordsRepeat() bool {
	const share = 5
	l := &s.Limits
	fits := func(limit time.Duration) bool { return limit == 0 || s.costOfRepeat() <= limit/share }
	return !l.Cost.HasMatrix() || fits(l.For) && (l.CPU.Default || fits(l.CPU.Time))
}

// SpentCPU is how much of the limit on CPU time is used; 0 without one.
func (s *Session) SpentCPU() time.Duration {
	switch {
	case s.Limits.CPU.Time == 0:
		return 0
	case s.Budget == nil:
		return s.Limits.Before.CPU
	}
	return max(s.Budget.Spent, s.Limits.Before.CPU)
}

// StoppedBy names the limit on CPU time, if that has ended the hunt.
func (s *Session) StoppedBy() string {
	if s.Ending != BudgetSpent {
		return ""
	}
	return s.Limits.CPU.String()
}
