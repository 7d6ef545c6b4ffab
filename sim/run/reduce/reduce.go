package reduce

import (
	"errors"

	"distsim/faults"
	"distsim/faults/shrink"
	"distsim/internal/guests/guesttrace"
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
	j := newJudge(s, failing, property)
	system := shrink.System{Run: j.run, Together: j.together, Listed: j.listed, Drawn: j.drawn, Timed: j.timed, Races: j.races, Bounds: failing.Bounds}
	if failing.GuestWork > 0 && (failing.Trace == nil || !guesttrace.HasConsoles(failing.Trace)) {
		system.Listed = nil // guests generate their own operations
	}
	if s.Sizes != nil {
		system.Worlds, system.Smaller, system.Machines = s.Sizes.Worlds, s.Sizes.Smaller, j.machines
	}
	return shrink.Search(failing.Plan, system, o)
}
