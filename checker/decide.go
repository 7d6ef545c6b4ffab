package checker

import (
	"math"

	"distsim/sim/history"
)

// finding is what a search found.
type finding struct {
	verdict Verdict
	steps   int64
	// reach is the latest invocation that the search got to. It gets there only
	// once everything that returned before has its place, so the answers before
	// reach do have a legal order.
	reach   uint64
	depth   int  // the most answered operations that our own search placed in one order
	settled bool // by the specification's order
	full    bool // unknown, because the search reached its limit on memory

	refuted []history.ID // what Spec.Refute has returned

	work      int64  // the steps of all searches that led to it, and their comparisons
	stuck     uint64 // the latest return such that the answers before it are known to have a legal order
	exhausted uint64 // the latest stuck of a shortcut that has tried all of its orders; 0: none has
}

// after adds what an earlier search of the same view has found.
func (f finding) after(earlier finding) finding {
	f.work += earlier.work
	f.stuck = max(f.stuck, earlier.stuck)
	f.exhausted = max(f.exhausted, earlier.exhausted)
	return f
}

// comparisonsPerStep is how many comparisons of states take about as long as a step.
const comparisonsPerStep = 8

// mostComparisons bounds a search of so many steps. Without a Hash, comparisons grow with the square of the steps.
func (s completeSpec) mostComparisons(steps int64) int64 {
	const perStep = 64
	if !s.opaque() || steps > math.MaxInt64/perStep {
		return math.MaxInt64
	}
	return perStep * steps
}

// allowance is how many steps a search may take.
type allowance struct {
	steps  int64
	perOp  int64 // more for each answered operation of the longest order found so far
	recent int   // try only so many operations of unknown outcome at a time, the latest; 0: all
	quick  bool  // leave out Porcupine
}

// Even an easy history takes some steps for each operation, so no fixed budget fits all lengths.
// From longHistory operations on, our search earns stepsPerOp for each one that it places.
const (
	longHistory = 2_000
	stepsPerOp  = 256
)

// recentUnknown: operations of unknown outcome pile up in a long history, and most take effect soon
// or never. So the second round tries only the latest.
const recentUnknown = 32

// allow is the allowance of one round. A budget below the default is never exceeded. The first round
// on a long history only looks for a violation that is easy to find.
func (b Budget) allow(limit int64, ops int) allowance {
	switch {
	case ops < longHistory || b.steps() < int64(DefaultBudget):
		return allowance{steps: limit}
	case limit <= firstRound:
		return allowance{steps: limit, quick: true}
	case limit <= firstRound*nextRound:
		return allowance{steps: limit, perOp: stepsPerOp, recent: recentUnknown}
	}
	return allowance{steps: limit, perOp: stepsPerOp}
}

// Two searches take turns, as each is lost where the other is not: ours goes first. Both begin
// with few steps and get eight times as many in the next round, until the budget is used up.
const (
	firstRound = 4_000
	nextRound  = 8
)

// rounds calls try with ever more steps, until it is done or the budget is used up.
func (b Budget) rounds(try func(limit int64) (done bool)) {
	for limit := min(firstRound, b.steps()); !try(limit) && limit < b.steps(); {
		limit = min(nextRound*limit, b.steps())
	}
}

// decide settles a view without a search, or searches within the budget.
func (s completeSpec) decide(view []history.Op, budget Budget) finding {
	f := s.settle(view, budget)
	if f.verdict != Unknown {
		return f
	}
	budget.rounds(func(limit int64) bool {
		f = s.search(view, budget.allow(limit, len(view))).after(f)
		return f.verdict != Unknown
	})
	return f
}

// search is one round.
func (s completeSpec) search(view []history.Op, limit allowance) finding {
	f := s.byDescent(view, limit)
	if f.verdict == Unknown && !limit.quick && limit.steps >= firstRound && s.opaque() {
		short := byShortcuts(s, view, limit)
		if short.verdict == Holds {
			return short.after(f)
		}
		f = f.after(short)
	}
	if f.verdict == Unknown && !limit.quick && porcupineCanReach(f.depth, len(view), limit.steps) {
		other := s.byPorcupine(view, limit.steps)
		if other.full {
			f = f.after(other)
		} else {
			other.reach = max(other.reach, f.reach)
			f = other.after(f)
		}
	}
	if f.verdict == Unknown && limit.steps <= firstRound && s.Culprit != nil {
		if _, found := s.Culprit(view); found {
			return finding{verdict: Violated, steps: f.steps, settled: true}.after(f)
		}
	}
	if f.verdict == Unknown && limit.steps >= firstRound*nextRound && s.Refute != nil && s.Culprit != nil {
		f.work += limit.steps // about
		if f.refuted = s.Refute(view, f.reach, Budget(limit.steps+refutePerOp*int64(len(view)))); f.refuted != nil {
			f.verdict, f.full = Violated, false
		}
	}
	return f
}

// refutePerOp is what Spec.Refute gets for each operation, besides the steps of the round.
const refutePerOp = 16
