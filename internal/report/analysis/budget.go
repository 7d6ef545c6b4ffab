package analysis

import (
	"fmt"
	"sync"
	"time"
)

// A Budget bounds a whole analysis. The zero Budget has the default work for each step, and no clock.
type Budget struct {
	Search uint64 // the records of all runs of a search; 0: see shrink.DefaultBudget
	Effort uint64 // likewise of the further attempts for a failure that keeps many faults; 0: there are none
	Later  uint64 // likewise for each later step; 0: a few million, by the cost of the run

	Time TimeLimit

	// Guarded also ends a step whose runs take far more time or memory than their records say.
	Guarded bool

	Stop Stop
}

// LongestSearch is the part of SIM_SHRINK for the first search of a failure of handlers. The rest is for further attempts.
// Tests of this module lower it.
var LongestSearch = 10 * time.Second

// A Stop says why the running step must end, or returns "". A nil Stop never ends one.
type Stop func() (why string)

func (s Stop) now() bool { return s != nil && s() != "" }

// until is the budget's Stop for a step that also ends when its share of the time is over.
func (b Budget) until(over func() bool) Stop {
	return func() string {
		switch {
		case over():
			return fmt.Sprintf("the report has a time limit of %v", b.Time.All)
		case b.Stop != nil:
			return b.Stop()
		}
		return ""
	}
}

// forExplaining ends the explanation when the time is over, but not before it has had its own share.
func (b Budget) forExplaining() Stop {
	allOver, ownOver := b.Time.over(), b.Time.after(max(b.Time.share(forExplaining), time.Second))
	return b.until(func() bool { return ownOver() && allOver() })
}

func (b Budget) forRanking() Stop { return b.until(b.Time.over()) }

// forBaseline ends the baseline after its own share, however much time is left.
func (b Budget) forBaseline() Stop {
	allOver, ownOver := b.Time.over(), b.Time.after(b.Time.left(forBaseline))
	return b.until(func() bool { return allOver() || ownOver() })
}

// A TimeLimit is the CPU time from a failure to its report. It ends steps early, and changes the order of no search.
// The zero TimeLimit is none.
type TimeLimit struct {
	All  time.Duration
	Used func() time.Duration // since the failure
}

// The steps get these percentages of a TimeLimit. The time after lastEnd is for the page.
const (
	lastEnd       = 85
	forPolishing  = 15 // from the first plan that needs no search of schedules
	forExplaining = 10 // at least, since an outline without tested faults is worth little
	forRanking    = 12
	forBaseline   = 10
)

// until reports whether a time is used.
func (l TimeLimit) until(end time.Duration) func() bool {
	return func() bool { return l.All > 0 && l.Used() >= end }
}

// over reports whether only the time for the page is left.
func (l TimeLimit) over() func() bool { return l.until(l.share(lastEnd)) }

// share is a percentage of the time.
func (l TimeLimit) share(percent time.Duration) time.Duration { return l.All * percent / 100 }

// searchOver reports whether a search that begins now must end. If it gains nothing, its result is as costly to
// describe as the failed run has been, so it leaves that much time.
func (l TimeLimit) searchOver() func() bool {
	if l.All == 0 {
		return l.until(0)
	}
	return l.until(l.share(lastEnd) - max(l.Used(), l.share(forExplaining)))
}

// left is a percentage of the time, or what remains before lastEnd if that is less.
func (l TimeLimit) left(percent time.Duration) time.Duration {
	if l.All == 0 {
		return 0
	}
	return min(l.share(percent), l.share(lastEnd)-l.Used())
}

// spent says how many percent of some time have passed since it was first asked.
func (l TimeLimit) spent(of time.Duration) func() uint64 {
	if l.All == 0 {
		return func() uint64 { return 0 }
	}
	began := sync.OnceValue(l.Used)
	return func() uint64 { return uint64((1 - began() + l.Used()) * 100 / max(of, 1)) }
}

// after reports whether some time has passed since it was first asked.
func (l TimeLimit) after(d time.Duration) func() bool {
	spent := l.spent(d)
	return func() bool { return spent() >= 100 }
}
