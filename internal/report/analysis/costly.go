package analysis

import (
	"cmp"
	"reflect"
	"sync"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
	"distsim/internal/shrink/reruns"
)

// A Pace is what the first reruns of a failure with guests have taken. It is for announcements, and decides nothing.
type Pace struct {
	Runs    int
	Records uint64
	Took    time.Duration // of real time
}

// The first reruns are so many, or those that fill this time.
const (
	paceRuns = 6
	paceTime = 3 * time.Second
)

// Known reports whether the runs are enough for an estimate.
func (p Pace) Known() bool { return p.Runs >= paceRuns || p.Took >= paceTime }

// Time is about how long so many runs take.
func (p Pace) Time(runs int) time.Duration {
	return p.Took / time.Duration(p.Runs) * time.Duration(runs)
}

// Search is about how long a search takes that uses all of its budget; 0 is the default.
func (p Pace) Search(budget uint64) time.Duration {
	return p.Work(reruns.Work(cmp.Or(budget, shrink.DefaultBudget(true)), p.each()))
}

// Work is about how long a step takes that runs until it has used up so many records.
func (p Pace) Work(records uint64) time.Duration {
	return time.Duration(float64(p.Took) * float64(records+p.each()) / float64(p.Records))
}

// Reruns is about how long a step takes that starts a rerun only if its budget has room for it.
func (p Pace) Reruns(budget uint64) time.Duration {
	return p.Took * time.Duration(budget/max(p.each(), 1)) / time.Duration(p.Runs)
}

// Explain is Reruns for an explanation, whose reruns without each of the faults may overdraw its budget.
func (p Pace) Explain(budget uint64, faults int) time.Duration {
	return p.Reruns(max(budget, min(uint64(faults)*p.each(), max(reruns.ForFaults, p.each()))))
}

func (p Pace) each() uint64 { return p.Records / uint64(p.Runs) }

// About rounds an estimate to the digits that it can be trusted for.
func About(d time.Duration) time.Duration {
	switch {
	case d > 5*time.Minute:
		return d.Round(time.Minute)
	case d > 20*time.Second:
		return d.Round(10 * time.Second)
	}
	return max(d.Round(time.Second), time.Second)
}

// timed is a subject that reports the pace of its first runs, once.
func timed(s reduce.Subject, now func() time.Time, report func(Pace)) reduce.Subject {
	var mu sync.Mutex
	var pace Pace
	began, inner, reported := now(), s.Run, false
	s.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		r, err := inner(plan, o)
		mu.Lock()
		defer mu.Unlock()
		if err != nil || reported {
			return r, err
		}
		pace.Runs++
		pace.Records += r.Work()
		pace.Took = now().Sub(began)
		reported = pace.Known()
		if reported {
			report(pace)
		}
		return r, nil
	}
	return s
}

// remembering is a subject that does not repeat its latest plain run, and keeps the records of each. The shrunk plan
// is run so by several steps, and may wait an hour for late work each time.
func remembering(s reduce.Subject, applies func() bool) reduce.Subject {
	var mu sync.Mutex
	var latest faults.Plan
	var result *run.Result
	inner := s.Run
	s.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		plain := run.Options{World: o.World, Records: o.Records, Thorough: o.Thorough}
		if plan.Faults == nil || !reflect.DeepEqual(o, plain) || !applies() {
			return inner(plan, o)
		}
		mu.Lock()
		defer mu.Unlock()
		if result != nil && reflect.DeepEqual(plan, latest) {
			return result, nil
		}
		r, err := inner(plan.Clone(), run.Options{Records: true})
		latest, result = plan.Clone(), r
		return r, err
	}
	return s
}
