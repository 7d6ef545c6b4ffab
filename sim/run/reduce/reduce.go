package reduce

import (
	"errors"

	"distsim/checker"
	"distsim/faults"
	"distsim/faults/shrink"
	"distsim/sim/run"
)

// Subject is a system whose plans can run.
type Subject struct {
	Run   func(plan faults.Plan, opt run.Options) (*run.Result, error)
	Sizes Sizes // nil: its worlds have one size
}

// Sizes knows parameters that make less of a run.
type Sizes interface {
	// Worlds are small ones, the smallest first, and Smaller are one step smaller than the parameters given.
	Worlds(params []faults.Param) [][]faults.Param
	Smaller(params []faults.Param) [][]faults.Param
}

// Options bound the search.
type Options = shrink.SearchOptions

// ErrHangs is returned for runs that stand still: each candidate would keep a processor busy for good.
var ErrHangs = errors.New("a run that hangs cannot be shrunk: each attempt would hang too")

// Reduce looks for a small plan that violates a property as a finished run did.
func Reduce(s Subject, failing *run.Result, property string, o Options) (shrink.Found, error) {
	if property == run.HangProperty {
		return shrink.Found{Plan: failing.Plan}, ErrHangs
	}
	small, err := search(s.BriefFor(failing), failing, property, o)
	if f := found(failing, property); err != nil || failing.WentOn || f == nil || f.Verdict != checker.Stalled || small.Plan.Semantics == 0 {
		return small, err
	}
	if _, fails := newJudge(s, failing, property).run(small.Plan, shrink.Ask{}); fails {
		return small, nil
	}
	return search(s, failing, property, o) // in that plan the work was only late
}

// BriefFor is the subject for a search around a failure: with run.Options.Brief set, unless the failure needs the extra time.
func (s Subject) BriefFor(failing *run.Result) Subject {
	if failing.WentOn {
		return s
	}
	whole := s.Run
	s.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		o.Brief = true
		return whole(plan, o)
	}
	return s
}

func search(s Subject, failing *run.Result, property string, o Options) (shrink.Found, error) {
	j := newJudge(s, failing, property)
	system := shrink.System{Run: j.run, Together: j.together, Listed: j.listed, Drawn: j.drawn, Timed: j.timed, Races: j.races,
		Occasions: j.occasions, Bounds: failing.Bounds}
	if failing.Guests.Sockets() {
		system.Listed = nil // guests generate their own operations
	}
	if s.Sizes != nil {
		system.Worlds, system.Smaller, system.Machines = s.Sizes.Worlds, s.Sizes.Smaller, j.machines
	}
	return shrink.Search(failing.Plan, system, o)
}
