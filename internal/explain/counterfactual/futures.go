package counterfactual

import (
	"distsim/faults"
	"distsim/internal/shrink"
	"distsim/sim"
)

// futures is how many are tried from a point on.
const futures = 20

// otherSeeds runs the plan under other seeds.
func (e *explainer) otherSeeds(n int) (s Share) {
	for k := uint64(1); k <= uint64(n) && !e.over(); k++ {
		p := e.plan.Clone()
		p.Seed += k
		s.add(e.fails(p))
	}
	return s
}

// add counts a run that was decided.
func (s *Share) add(seen shrink.Seen, broken bool) {
	if seen.Open {
		return
	}
	s.Of++
	if broken {
		s.Broken++
	}
}

// after draws the future anew from a record on, n times.
func (e *explainer) after(record uint64, n int) (s Share) {
	for salt := uint64(1); salt <= uint64(n) && !e.over(); salt++ {
		p := e.plan.Clone()
		p.Reseed = &faults.Reseed{After: sim.Identity{Subject: sim.OfRecord, K: record}, Salt: salt}
		s.add(e.fails(p))
	}
	return s
}

// foresee draws n futures from each step on, and finds the first after which all of them break the promise;
// nil: there is none before the end, or the budget is spent.
func (e *explainer) foresee(steps []Step, n int) *int {
	if e.plan.Reseed != nil || len(steps) == 0 {
		return nil
	}
	before := steps[:len(steps)-1]
	for i := range before {
		s := e.after(before[i].Record, n)
		if s.Of < n {
			return nil
		}
		before[i].Futures = &s
	}
	first := len(before)
	for first > 0 && before[first-1].Futures.Broken == n {
		first--
	}
	if first == len(before) {
		return nil
	}
	return &first
}

// affordable is how many reruns each of n points can have, with a fifth of the remaining budget to spare.
func (e *explainer) affordable(n int) int {
	const fewest = 4 // for a fail rate
	if !e.result.Cost().Costly {
		return futures
	}
	left := (e.o.Budget - min(e.spent, e.o.Budget)) / 5 * 4
	each := left / e.result.Work() / uint64(max(n, 1))
	return int(min(max(each, fewest), futures))
}
