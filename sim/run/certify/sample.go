package certify

import (
	"distsim/faults"
	"distsim/sim/run"
	"distsim/sim/run/reduce"
)

// sample is a series of plans. Running it ends at whichever limit comes first.
type sample struct {
	plan    func(i int) faults.Plan
	runs    int
	broken  int    // failures; 0: any number
	records uint64 // of all runs together; 0: any number
}

// mostRepeats is after how many repeated traces in a row a sample is taken to have no others.
const mostRepeats = 200

// sampler runs variations of one plan.
type sampler struct {
	Options
	subject  reduce.Subject
	judge    *reduce.Judge
	property string
	result   *run.Result // of the plan itself
}

func newSampler(s reduce.Subject, p faults.Plan, property string, o Options) (*sampler, error) {
	judge := reduce.NewJudgeOf(s, property)
	r, err := judge.Run(p)
	return &sampler{Options: o, subject: s, judge: judge, property: property, result: r}, err
}

// cost is what a run takes of a sample's records. Samples with guests get ten times as long.
func cost(r *run.Result) uint64 { return r.Trace.Len + r.GuestWork/10 }

func (s *sampler) stopped() bool { return s.Stop != nil && s.Stop() }

// count runs a sample and counts each trace once. It also returns the first plan that fails.
func (s *sampler) count(x sample) (share faults.Near, example *faults.Plan) {
	share.Distinct = true
	seen, spent, repeats := map[uint64]bool{}, uint64(0), 0
	for i := 0; i < x.runs && repeats < mostRepeats && !s.stopped(); i++ {
		if x.broken > 0 && share.Broken >= x.broken || x.records > 0 && spent >= x.records {
			break
		}
		plan := s.bounded(x.plan(i))
		r, err := s.judge.Run(plan)
		if err == nil && seen[r.Hash] && plan.Calm && plan.Seed != s.result.Plan.Seed {
			spent += cost(r)
			plan.Calm = false // fixed latencies often leave the seed nothing to vary
			r, err = s.judge.Run(plan)
		}
		if s.Ran != nil {
			s.Ran(i+1, x.runs)
		}
		if err != nil { // the variation does not fit the system
			continue
		}
		if spent += cost(r); seen[r.Hash] {
			repeats++
			continue
		}
		seen[r.Hash], repeats = true, 0
		if s.tally(&share, r) && example == nil {
			example = &plan
		}
	}
	return share, example
}

// tally counts a run and reports whether it failed. It ignores a run that is undecided, or that left a
// fault model which the plan itself keeps to.
func (s *sampler) tally(share *faults.Near, r *run.Result) (fails bool) {
	if s.judge.Open(r) || r.OutsideModel != nil && s.result.OutsideModel == nil {
		return false
	}
	share.Of++
	if _, fails = s.judge.Seen(r); fails {
		share.Broken++
	}
	return fails
}

// passesNeeded is how many runs in a row must pass to reject, at 1 in 1,000, that they fail as often as the
// counted ones did. It is 0 if that takes more than limit, or if the counts may include repeated runs.
//
// A few failures give only a rough rate, so this is Fisher's exact test: if nothing has changed, all k
// failures fall among the first m of m+n runs with probability ∏ (m−i)/(m+n−i), i < k.
func passesNeeded(before faults.Near, limit int) int {
	if before.Broken == 0 || !before.Distinct {
		return 0
	}
	const billion, rare, least = 1_000_000_000, 1_000_000, 20
	for n := least; n <= limit; n++ {
		chance := int64(billion)
		for i := 0; i < before.Broken && chance >= rare; i++ {
			chance = chance * int64(before.Of-i) / int64(before.Of+n-i)
		}
		if chance < rare {
			return n
		}
	}
	return 0
}
