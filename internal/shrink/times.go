package shrink

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// sooner lets everything happen earlier: all in half the time, and gaps closed.
func (s *searcher) sooner() {
	start := s.best.Plan.Start
	for s.warped(func(t sim.Time) sim.Time { return min(t, (start+t)/2) }) {
	}
	for i := len(instants(&s.best.Plan)) - 1; i > 0 && !s.over(); i-- {
		times := instants(&s.best.Plan)
		if i >= len(times) {
			continue
		}
		from, gap := times[i], times[i]-times[i-1]
		for _, by := range []sim.Time{gap, gap / 2, gap / 4} {
			if by > s.negligible() && s.warped(func(t sim.Time) sim.Time {
				if t < from {
					return t
				}
				return t - by
			}) {
				break
			}
		}
	}
}

// negligible is a gain of time that is not worth a run.
func (s *searcher) negligible() sim.Time {
	if s.best.Seen.Costly {
		return (s.best.Seen.At - s.best.Plan.Start) / 20
	}
	return 0
}

// warped tries the best plan with other instants.
func (s *searcher) warped(to func(sim.Time) sim.Time) bool {
	p := warp(s.best.Plan, to)
	return !sameTimes(p, s.best.Plan) && s.try(p, 0)
}

// sameTimes reports whether warp has left a plan as it was.
func sameTimes(p, q faults.Plan) bool {
	if !slices.EqualFunc(p.Faults, q.Faults, func(a, b faults.Entry) bool { return a.At == b.At && a.For == b.For }) {
		return false
	}
	return p.Workload == nil || slices.EqualFunc(p.Workload.Calls, q.Workload.Calls, func(a, b faults.Call) bool { return a.At == b.At })
}

// instants are those that a plan names, from its beginning on.
func instants(p *faults.Plan) []sim.Time {
	out := []sim.Time{p.Start}
	for _, e := range p.Faults {
		if e.After.Subject == 0 {
			out = append(out, e.At)
			if e.For > 0 {
				out = append(out, e.At+sim.Time(e.For))
			}
		}
	}
	if p.Workload != nil {
		for _, c := range p.Workload.Calls {
			out = append(out, c.At)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// warp moves the instants of a plan. Faults last at least a moment.
func warp(p faults.Plan, to func(sim.Time) sim.Time) faults.Plan {
	p = p.Clone()
	for i := range p.Faults {
		e := &p.Faults[i]
		if e.After.Subject != 0 {
			continue
		}
		from := max(to(e.At), p.Start)
		if e.For > 0 {
			e.For = max(time.Duration(to(e.At+sim.Time(e.For))-from), grain)
		}
		e.At = from
	}
	if p.Workload != nil {
		for i := range p.Workload.Calls {
			p.Workload.Calls[i].At = to(p.Workload.Calls[i].At)
		}
	}
	return p
}

// tidy rounds instants, for the eye, as long as the failure stays about as small.
func (s *searcher) tidy() {
	for _, to := range []time.Duration{100 * time.Millisecond, 10 * time.Millisecond, time.Millisecond} {
		round := func(t sim.Time) sim.Time { return (t + sim.Time(to)/2) / sim.Time(to) * sim.Time(to) }
		if p := warp(s.best.Plan, round); sameTimes(p, s.best.Plan) || s.try(p, 10) {
			return
		}
	}
}
