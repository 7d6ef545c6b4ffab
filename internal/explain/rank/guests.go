package rank

import (
	"slices"

	"distsim/faults"
	"distsim/internal/plan/near"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// The state of guests is in other processes, and their runs cost a hundred times more than others. So they are compared
// by what they print and send, over a few dozen runs.

// maxGuestRounds bounds the runs of a cheap system: each round has three.
const maxGuestRounds = 30

// trivialRounds is after how many rounds without a passing run a failure that needs no fault counts as certain.
// A step is unusual only in comparison with runs that pass, so a failure of nearly every seed may get no ranking.
const trivialRounds = 3

// vainRuns is after how many passing runs the comparison ends if no step is unusual.
const vainRuns = 10

// A guestRun is a run with its records, and how it relates to the failing one.
type guestRun struct {
	*run.Result
	class class
	end   uint64 // the record of its violation, or its last
}

// Guests is [Rank] for a run with guests that has kept its records. Its steps are log lines and messages.
func Guests(s reduce.Subject, failing *run.Result, o Options) ([]Step, bool) {
	judge := reduce.NewJudge(s, failing, o.Property)
	seen, fails := judge.Seen(failing)
	if !fails {
		return nil, false
	}
	logs := newLogTable(guestRun{failing, failsNearby, seen.Records})
	if len(logs.own) == 0 { // there is nothing to rank
		return nil, !o.Stop()
	}
	others := o
	others.Stop = func() bool {
		return o.Stop() || logs.total.passing()+logs.total[ordinary] >= vainRuns && len(logs.unusual()) == 0
	}
	otherGuestRuns(s, judge, failing, others, logs.add)
	return logs.unusual(), !o.Stop()
}

// otherGuestRuns visits distinct runs to compare with, until the budget is spent: the plan without each of its faults,
// perturbed plans, and other seeds. The kinds take turns, since a budget may pay for very few.
func otherGuestRuns(s reduce.Subject, judge *reduce.Judge, failing *run.Result, o Options, visit func(guestRun)) {
	plan := failing.Plan.Clone()
	plan.Expect = nil
	work, hashes := uint64(0), map[uint64]bool{failing.Hash: true}
	trivial := len(plan.Faults) == 0 && len(plan.Overrides) == 0
	compare := func(p faults.Plan, ifFails, ifPasses class) {
		if work+failing.Work() > o.Budget || o.Stop() {
			return
		}
		r, err := s.Run(p, run.Options{Records: true})
		if err != nil {
			return
		}
		work += r.Work()
		if hashes[r.Hash] {
			return
		}
		hashes[r.Hash] = true
		if seen, fails := judge.Seen(r); fails {
			visit(guestRun{r, ifFails, seen.Records})
		} else if len(r.Findings) == 0 {
			trivial = false
			visit(guestRun{r, ifPasses, r.Trace.Len})
		}
	}
	for k := range uint64(maxGuestRounds) {
		if trivial && k == trivialRounds {
			return
		}
		if i := len(plan.Faults) - 1 - int(k); i >= 0 {
			less := plan.Clone()
			less.Faults = slices.Delete(less.Faults, i, i+1)
			compare(less, failsNearby, passesNearby)
		} else {
			compare(near.Beside(plan, 4*k), failsNearby, passesNearby) // another seed
		}
		compare(near.Beside(plan, 4*k+2), failsNearby, passesNearby) // other times
		compare(ordinaryPlan(plan, k), failsApart, ordinary)
	}
}
