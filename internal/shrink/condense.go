package shrink

import (
	"slices"

	"distsim/faults"
	"distsim/internal/plan/faultkind"
	"distsim/sim"
)

// In a long run the causes of a failure may lie far apart, each a rare effect of a fault that the run has
// many of. No part of such a run fails by itself, and the budget pays for few runs of the whole. But a short
// run that has only a few sorts of its faults, and has them on every server, often shows the same effects.

// long reports whether the best plan has many faults, and trying to remove each once would cost too much.
func (s *searcher) long() bool {
	return s.crowded() && uint64(len(s.best.Plan.Faults))*s.best.Seen.Records > opening
}

// crowded reports whether the best plan has more than a few faults.
func (s *searcher) crowded() bool { return len(s.best.Plan.Faults) > fewFaults }

// condense tries short plans that are made of the faults of the best one, each under a new seed. The faults
// follow records and not times, so they come when the system is busy, as those of scenes do.
func (s *searcher) condense() {
	if s.Timed == nil || s.Bounds.Script || !s.long() {
		return
	}
	wide := s.widenable()
	for d := dice(s.runs); s.long() && !s.over(); {
		p, records := s.condensed(&d, wide)
		ask := Ask{Quick: s.quick, AnyModel: true}
		if s.limited {
			ask.Records = min(s.limit(), records)
		}
		seen, fails := s.ask(p, ask)
		if !fails {
			continue
		}
		s.count(seen)
		if timed, ok := s.Timed(p, seen); ok {
			s.tryUpTo(timed, 0, 0)
		}
	}
}

// widenable lists the kinds that the fault model lets hit all servers at once.
func (s *searcher) widenable() (kinds []faults.Kind) {
	all := s.best.Plan.Faults
	for _, kind := range kindsOf(all) {
		p, e := s.best.Plan.Clone(), all[slices.IndexFunc(all, func(e faults.Entry) bool { return e.Fault.Kind() == kind })]
		p.Faults = []faults.Entry{{Fault: faults.Retarget(e.Fault, faults.On(servers(all)...)), For: e.For}}
		if seen, _ := s.ask(p, Ask{Records: 1}); !seen.Outside {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// condensed is a plan with a sample of the best one's faults, and how many records it should take.
func (s *searcher) condensed(d *dice, widenable []faults.Kind) (p faults.Plan, records uint64) {
	p = s.best.Plan.Clone()
	p.Seed, p.Overrides, p.Quotas, p.Reseed = uint64(1+d.below(100_000)), nil, nil, nil
	pool, everyone := someSorts(p.Faults, d), faults.On(servers(p.Faults)...)
	n := min(fewFaults*(1+d.below(3)), len(p.Faults)-1)
	widen := d.below(8) > 0
	p.Faults = nil
	for range n {
		e := pool[d.below(len(pool))]
		records += uint64(1 + d.below(shortGap<<d.below(5)))
		e = faults.Entry{Fault: faults.Forget(e.Fault), After: sim.Identity{Subject: sim.OfRecord, K: records}, For: e.For}
		if wide := faults.Retarget(e.Fault, everyone); widen && slices.Contains(widenable, wide.Kind()) && faults.Check(wide) == nil {
			e.Fault = wide
		}
		p.Faults = append(p.Faults, e)
	}
	return p, records + 10*shortGap
}

// shortGap is about how many records a system takes to react to a fault. Gaps are up to 16 times as long, so
// that some faults interrupt a recovery and others follow a time of progress.
const shortGap = 200

// someSorts is the faults of one to three sorts. A sort is a kind, or those faults of a kind that differ only
// in their targets. Kinds that leave damage behind are the likeliest early causes, and mostly the first choice.
func someSorts(all []faults.Entry, d *dice) (some []faults.Entry) {
	kinds := kindsOf(all)
	lasting := slices.DeleteFunc(slices.Clone(kinds), func(k faults.Kind) bool { return !faultkind.Is(k, faultkind.LeavesDamage) })
	for i := range 1 + d.below(3)*d.below(2) {
		kind := kinds[d.below(len(kinds))]
		if len(lasting) > 0 && i == 0 && d.below(4) > 0 {
			kind = lasting[d.below(len(lasting))]
		}
		sort := only(all, func(e faults.Entry) bool { return e.Fault.Kind() == kind })
		if d.below(8) > 0 {
			like := untargeted(sort[d.below(len(sort))])
			sort = only(sort, func(e faults.Entry) bool { return untargeted(e) == like })
		}
		for range fewFaults { // each sort gets the same weight
			some = append(some, sort[d.below(len(sort))])
		}
	}
	return some
}

func untargeted(e faults.Entry) string {
	return faults.Retarget(e.Fault, faults.Aim(faults.Any)).String()
}

// kindsOf lists the kinds of some faults, the most frequent first.
func kindsOf(all []faults.Entry) (kinds []faults.Kind) {
	count := map[faults.Kind]int{}
	for _, e := range all {
		k := e.Fault.Kind()
		if count[k]++; count[k] == 1 {
			kinds = append(kinds, k)
		}
	}
	slices.SortStableFunc(kinds, func(a, b faults.Kind) int { return count[b] - count[a] })
	return kinds
}
