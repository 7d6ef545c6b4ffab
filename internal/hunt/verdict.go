package hunt

import (
	"fmt"
	"slices"
	"time"

	"distsim/internal/advice"
	"distsim/sim/run"
	"distsim/sim/transcript/phrase"
)

// A Sweep is what the runs of a hunt have shown, as far as its verdict and its summary depend on that.
type Sweep struct {
	Ran       uint64
	Coverage  run.Coverage
	Events    uint64
	Simulated time.Duration
	Totals    *Totals // nil unless it is a test
	Plans     []SavedPlan
	Tallies   Known // nil in a report that was read from JSON

	Failed   bool // some seed has a violation that is neither expected nor known
	Known    bool // some seed has a known one
	Expected bool // some seed has an expected one
	Missing  bool // some seed lacks a violation that every seed must have
	Unseen   bool // no seed has the violation that some must have

	Undecided Undecideds

	Stuck       bool // some seed was still running long after the time was up
	Setback     bool // the code under test has killed its workers, or differs between them
	Interrupted bool
	IdleShard   bool // the test has more shards than seeds, and this one has none

	Checker       bool // the test has one, so its clients must record operations
	OneSeedCounts bool // a single run is all that the test has, and no replay of one that the user has chosen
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
	Vacuous
	MissingCoverage
	NeverViolated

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
	case r < Undecided:
		return 1
	case r < OnlyExpected:
		return 3
	}
	return 0
}

// Verdict is the reason that counts.
func (s *Sweep) Verdict() Reason { return s.Reasons()[0] }

// Reasons lists all that apply, in their order.
func (s *Sweep) Reasons() (all []Reason) {
	var totals Totals
	if s.Totals != nil {
		totals = *s.Totals
	}
	vacuous := s.WhyVacuous() != ""
	for reason, applies := range []bool{
		Interrupted:      s.Interrupted,
		WithoutFaults:    totals.WithoutFaults && (s.Failed || vacuous),
		PlanFails:        slices.ContainsFunc(s.Plans, SavedPlan.Fails),
		Setback:          s.Setback,
		Violations:       s.Failed,
		MissingViolation: s.Missing,
		Vacuous:          vacuous,
		MissingCoverage:  len(s.Coverage.Missing()) > 0,
		NeverViolated:    s.Unseen,
		Undecided:        s.Undecided.AreTooMany(s.Ran),
		PlanUndecided:    slices.ContainsFunc(s.Plans, SavedPlan.Undecided),
		Stuck:            s.Stuck,
		EndedEarly:       s.Known && s.Checker && totals.EndedEarly == s.Ran && s.enoughRuns(),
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

// Violated reports whether some seed has a violation, if only an expected or a known one.
func (s *Sweep) Violated() bool { return s.Failed || s.Expected || s.Known }

func (s *Sweep) enoughRuns() bool { return s.Ran > 1 || s.Ran == 1 && s.OneSeedCounts }

// WhyEndedEarly is the reason EndedEarly in words.
const WhyEndedEarly = "a known failure has ended every seed early, so no run was checked to its end; fix that failure, or keep some seeds from reaching it"

// WhyVacuous says in one line why runs without a violation prove nothing; "" if they prove something.
func (s *Sweep) WhyVacuous() string {
	c := &s.Coverage
	switch {
	case s.Failed || s.Expected || !s.enoughRuns():
		return ""
	case s.Checker && c.Operations == 0:
		return fmt.Sprintf("no operation was recorded in %s, so the checker had nothing to check; %s",
			phrase.Count(c.Runs, "run", "runs"), advice.RecordOperations.For(c.Audience))
	}
	return c.Vacuous()
}

// VacuousAdvice is what the author of a test can do about WhyVacuous, in lines that each begin with a line break.
func (s *Sweep) VacuousAdvice() (text string) {
	if s.Totals == nil || s.WhyVacuous() == "" || s.Coverage.Vacuous() == "" {
		return ""
	}
	if s.Totals.Work > 0 {
		text = advice.AwaitSlowStart.After("\n", s.Coverage.Audience)
	}
	return text + advice.AllowNoSuccess.After("\n", s.Coverage.Audience)
}
