package hunt

import (
	"slices"

	"distsim/internal/doubt"
)

// A Sweep is what the runs of a hunt have shown, as far as its verdict and its summary depend on that.
type Sweep struct {
	Tally
	Plans   []SavedPlan
	Tallies Known // nil in a report that was read from JSON

	Failed   bool // some seed has a violation that is neither expected nor known
	Slow     bool // each of those only says that a step has reached its limit of time
	Known    bool // some seed has a known one
	Expected bool // some seed has an expected one
	Missing  bool // some seed lacks a violation that every seed must have
	Unseen   bool // no seed has the violation that some must have

	Undecided Undecideds

	Stuck       bool // some seed was still running long after the time was up
	TooSlow     bool // go test's timeout has left no time for all seeds
	Setback     bool // the code under test has killed its workers, or differs between them
	Interrupted bool
	IdleShard   bool // the test has more shards than seeds, and this one has none

	Checker bool // the test has one, so its clients must record operations
	Drawn   bool // rapid has chosen the runs
	Replay  bool // the user has chosen one run
	Calm    bool // the user has asked for runs without faults
	Final   bool // no further seed can run, or none would differ

	More      doubt.List // that only the front end knows of
	Proven    doubt.List // by the sample; see Confirms
	Dispelled doubt.List // by the samples of stored reports

	extra uint64 // short runs that have accompanied the seeds, and must not dilute the share of undecided ones
}

// A Reason is why a hunt has its verdict.
type Reason int

// The reasons. Of several, the first in this list counts.
const (
	Interrupted Reason = iota
	WithoutFaults
	PlanFails
	Setback
	Violations
	MissingViolation
	SignOfBug // this, WrongSetUp and Doubted are the classes of a doubt that stands
	NeverViolated

	OverTime // of a step; see package hanglimit
	WrongSetUp

	TooSlow
	Doubted
	Undecided
	PlanUndecided
	Stuck
	EndedEarly
	NoSeeds

	OnlyExpected
	OnlyKnown
	NoViolations
)

// Exit is the exit status of a command that ends for a reason.
func (r Reason) Exit() int {
	switch {
	case r == Interrupted:
		return 130
	case r < OverTime:
		return 1
	case r <= WrongSetUp:
		return 2
	case r < OnlyExpected:
		return 3
	}
	return 0
}

// Word begins the verdict of a test that does not pass for a reason.
func (r Reason) Word() string {
	switch {
	case r == OverTime, r == WrongSetUp:
		return doubt.Mistake.String()
	case r.Exit() == Doubted.Exit() && r != NoSeeds: // a test without any run has ended with an error of its own
		return doubt.Inconclusive.String()
	}
	return doubt.Bug.String()
}

// Verdict is the reason that counts.
func (s *Sweep) Verdict() Reason { return s.Reasons()[0] }

// Reasons lists all that apply, in their order.
func (s *Sweep) Reasons() (all []Reason) {
	var totals Totals
	if s.Test != nil {
		totals = *s.Test
	}
	doubts := s.Doubts()
	violated, overTime := s.Failed && !s.Slow, s.Failed && s.Slow || slices.ContainsFunc(s.Plans, SavedPlan.OverTime)
	for reason, applies := range []bool{
		Interrupted:      s.Interrupted,
		WithoutFaults:    totals.WithoutFaults && (violated || !overTime && slices.ContainsFunc(doubts.Standing, IsVacuous)),
		PlanFails:        slices.ContainsFunc(s.Plans, SavedPlan.Violated),
		Setback:          s.Setback,
		Violations:       violated,
		MissingViolation: s.Missing,
		SignOfBug:        doubts.Class() == doubt.Bug,
		NeverViolated:    s.Unseen && !overTime,
		OverTime:         overTime,
		WrongSetUp:       doubts.Class() == doubt.Mistake,
		TooSlow:          s.TooSlow,
		Doubted:          doubts.Class() == doubt.Inconclusive,
		Undecided:        s.Undecided.AreTooMany(s.Ran - min(s.extra, s.Ran)),
		PlanUndecided:    slices.ContainsFunc(s.Plans, SavedPlan.Undecided),
		Stuck:            s.Stuck,
		EndedEarly:       s.Known && s.Checker && totals.EndedEarly == s.Ran && s.Ran > 0 && !s.Replay,
		NoSeeds:          s.Ran == 0 && !s.IdleShard,
		OnlyExpected:     s.Expected,
		OnlyKnown:        s.Known,
		NoViolations:     true,
	} {
		if applies {
			all = append(all, Reason(reason))
		}
	}
	return all
}

// WhyEndedEarly is the reason EndedEarly in words.
const WhyEndedEarly = "a known failure has ended every seed early, so no run was checked to its end; fix that failure, or keep some seeds from reaching it"
