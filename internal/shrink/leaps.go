package shrink

import (
	"slices"

	"distsim/faults"
	"distsim/sim"
)

// A failure that depends on exact timing survives no single removal: everything after it shifts. Its
// faults still make the failure likely, so a much smaller part of them often fails under some other seed.

// leap tries large random reductions of the best plan, each under a new seed, until the failure is small,
// the budget is spent, or so many in a row have failed to improve it.
func (s *searcher) leap() {
	patience := 3000
	if s.best.Seen.Costly {
		patience = 200
	}
	d := dice(s.runs)
	for idle := 0; idle < patience && !s.small(&s.best) && !s.over(); idle++ {
		// Short runs are cheap and gain most: a quarter, half or all of the usual length, but enough for a small failure.
		limit := max(s.most()>>d.below(3), min(s.most(), 600))
		if s.tryUpTo(s.reduced(&d), 0, limit) {
			idle = 0
		}
	}
	s.starved = s.over()
}

// reduced is the best plan under another seed, with a random choice of reductions.
func (s *searcher) reduced(d *dice) faults.Plan {
	p := s.best.Plan.Clone()
	p.Seed = uint64(1 + d.below(100_000))
	if d.below(4) > 0 {
		const parts = 32
		part := min(s.best.Seen.At, slices.Max(instants(&p))) / parts
		a, b := sim.Time(d.below(parts/4)), sim.Time(d.below(parts))
		p = skip(p, min(a, b)*part, (max(a, b)+1)*part)
	}
	p.Faults = thin(p.Faults, d)
	if d.below(2) == 0 { // under another seed another server leads
		for i := range p.Faults {
			p.Faults[i].Fault = faults.Forget(p.Faults[i].Fault)
		}
	}
	if p.Workload != nil {
		p.Workload.Calls = thin(p.Workload.Calls, d)
	}
	for s.Smaller != nil && d.below(2) == 0 {
		if worlds := s.Smaller(p.Params); len(worlds) > 0 {
			p = s.fitted(p, worlds[d.below(len(worlds))])
		}
	}
	return p
}

// skip cuts a span of time out of a plan, with the faults and operations that lie wholly inside it.
func skip(p faults.Plan, from, to sim.Time) faults.Plan {
	p = p.Clone()
	p.Faults = slices.DeleteFunc(p.Faults, func(e faults.Entry) bool {
		return e.After.Subject == 0 && e.For > 0 && from <= e.At && e.At+sim.Time(e.For) <= to
	})
	if p.Workload != nil {
		p.Workload.Calls = slices.DeleteFunc(p.Workload.Calls, func(c faults.Call) bool { return from <= c.At && c.At < to })
	}
	return warp(p, func(t sim.Time) sim.Time { return min(t, from) + max(t-to, 0) })
}

// thin drops none, about a quarter or about half of a list, in place.
func thin[T any](list []T, d *dice) []T {
	quarters := d.below(3)
	return slices.DeleteFunc(list, func(T) bool { return d.below(4) < quarters })
}

// dice is a linear congruential generator: a search draws the same numbers on every platform.
type dice uint64

// below draws a number from 0 to n-1.
func (d *dice) below(n int) int {
	*d = *d*6364136223846793005 + 1442695040888963407
	return int(uint64(*d>>33) % uint64(n))
}
