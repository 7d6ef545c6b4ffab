package shrink

import (
	"cmp"
	"slices"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// Removing a fault changes all that follows it, but nothing before it. So bisection finds the last fault that a failure
// needs, and that is mostly its cause. The passes here keep what belongs with that fault, and drop the rest at once.

// anyWeight is the slack of a candidate that has fewer faults: operations are easier to remove than those.
const anyWeight = 1 << 29

// tryFewer tries the best plan with other faults, if those are fewer.
func (s *searcher) tryFewer(list []faults.Entry) bool {
	p := s.best.Plan.Clone()
	p.Faults = list
	return len(list) < len(s.best.Plan.Faults) && s.try(p, anyWeight)
}

// onlyBlamed tries the faults that the report blames. Finding them takes a run, which pays only if there are many.
func (s *searcher) onlyBlamed() {
	if s.Blamed == nil || !s.many() || s.over() {
		return
	}
	list, took := s.Blamed(s.best.Plan.Clone())
	s.count(Seen{Took: took})
	s.tryFewer(list)
}

// trim drops the faults that have had no effect, and those after the last that is needed.
func (s *searcher) trim() {
	all := s.effective()
	passes, fails := 0, len(all)                                                            // the lengths of two prefixes
	for middle := fails - 1; fails-passes > 1 && !s.over(); middle = (passes + fails) / 2 { // the last is often needed
		if s.tryFewer(all[:middle:middle]) {
			all = s.effective()
			fails = len(all)
		} else {
			passes = middle
		}
	}
	s.tryFewer(all)
}

// effective lists the faults of the best plan that have touched its run before the failure, in the order of time.
func (s *searcher) effective() []faults.Entry {
	all := only(cut(s.best.Plan, s.best.Seen).Faults, func(e faults.Entry) bool { return !slices.Contains(s.best.Seen.Idle, e.String()) })
	slices.SortStableFunc(all, byTime)
	return all
}

// parts keeps parts of the best plan for as long as one fails.
func (s *searcher) parts() {
	for s.many() && s.aroundLast() {
	}
}

// aroundLast tries the parts of the best plan that belong with its last fault, the smallest first, until one fails.
func (s *searcher) aroundLast() bool {
	all := s.effective()
	if len(all) == 0 {
		return false
	}
	last := all[len(all)-1]
	parts := [][]faults.Entry{
		all[len(all)-1:],
		all[max(len(all)-handful, 0):],
		all[len(all)/2:],
		only(all, func(e faults.Entry) bool { return e.Fault.String() == last.Fault.String() }),
		only(all, func(e faults.Entry) bool { return e.Fault.Kind() == last.Fault.Kind() }),
		only(all, func(e faults.Entry) bool { return involves(e, nodesOf(last)) }),
		only(all, func(e faults.Entry) bool { return involves(e, s.best.Seen.Nodes) }),
	}
	slices.SortStableFunc(parts, func(a, b []faults.Entry) int { return len(a) - len(b) })
	return slices.ContainsFunc(parts, func(part []faults.Entry) bool { return len(part) > 0 && s.tryFewer(part) })
}

// backwards tries only the end of the best plan: its last fault, then its last two and so on, at the start of runs with
// other seeds. Most of those pass, so it needs runs that the budget counts in full.
func (s *searcher) backwards() {
	const rounds = 20
	d := dice(s.runs)
	for round := 0; round < rounds && s.best.Seen.Took < s.maxRunCost && !s.over(); round++ {
		if slices.ContainsFunc(s.endings(&d), func(p faults.Plan) bool { return s.tryUpTo(p, 0, s.most()/2) }) {
			s.cutOff()
		}
	}
}

// endings are the candidates that save at least a third of the time before the failure. Their faults last up to three
// times as long, since the operations that they must meet now come at other times.
func (s *searcher) endings(d *dice) (plans []faults.Plan) {
	all, start := s.effective(), s.best.Plan.Start
	for i := len(all) - 1; i >= max(len(all)-handful, 0) && 3*(all[i].At-start) > s.best.Seen.At-start; i-- {
		if i > 0 && all[i].At-all[i-1].At < sim.Time(time.Millisecond) { // they belong together
			continue
		}
		p := s.best.Plan.Clone()
		p.Seed, p.Faults, p.Quotas = uint64(1+d.below(100_000)), all[i:], nil
		stretch := sim.Time(1 + d.below(3))
		plans = append(plans, warp(p, func(t sim.Time) sim.Time { return start + (t-all[i].At)*stretch }))
	}
	return plans
}

func byTime(a, b faults.Entry) int { return cmp.Compare(a.At, b.At) }

// overlaps reports whether a fault is still in force when a later one begins.
func overlaps(e, later faults.Entry) bool { return e.For == 0 || e.At+sim.Time(e.For) >= later.At }

// nodesOf lists the nodes that a fault names.
func nodesOf(e faults.Entry) (ids []sim.NodeID) {
	faults.Rename(e.Fault, func(id sim.NodeID) sim.NodeID {
		ids = append(ids, id)
		return id
	})
	return ids
}

func involves(e faults.Entry, ids []sim.NodeID) bool {
	return slices.ContainsFunc(nodesOf(e), func(id sim.NodeID) bool { return slices.Contains(ids, id) })
}
