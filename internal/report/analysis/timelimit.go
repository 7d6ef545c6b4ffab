package analysis

import (
	"fmt"
	"sync"
	"time"
)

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

// until returns options whose steps also end when their time is over.
func (o Options) until(over func() bool) Options {
	x := o
	because := func(own func() string) func() string {
		return func() string {
			if over() {
				return fmt.Sprintf("the report has a time limit of %v", o.Time.All)
			}
			return reason(own)
		}
	}
	x.Stop = func() bool { return o.Stop() || over() }
	x.Search.Stop = func() bool { return o.Search.Stop() || over() }
	x.SearchStopped, x.LaterStopped = because(o.SearchStopped), because(o.LaterStopped)
	return x
}
