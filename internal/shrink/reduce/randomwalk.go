package reduce

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// vary walks from the best plan through random changes, and keeps each that fails and is no less simple. It ends when
// it has gained nothing for so many records, and reports whether it has gained.
func (x *simplifier) vary(s *stager, patience uint64) (gained bool) {
	const mostRounds, few, readable = 4, 4, 8
	switch {
	case !IsPlain(x.best.Plan): // a plain plan saves the search of schedules
		patience *= 2
	case x.best.Size().Operations <= few && len(x.best.Plan.Faults) < plainFaults:
		patience /= 8
	case x.best.Size().Operations <= readable:
		patience /= 3
	}
	end, idle := x.until(mostRounds*patience), x.until(patience)
	for !x.isSimple() && !idle() && !end() && !x.whole.bounds.Script {
		before := x.best
		records := before.Seen.Records
		if len(before.Plan.Faults) > 1 { // with fewer faults it may take longer
			records += records / 2
		}
		switch {
		case !x.try(s.varied(before.Plan, before.Seen.At), records):
		case simpler(&before, &x.best):
			x.best = before
		case x.best.Size().Faults < before.Size().Faults || x.best.Plan.Calm != before.Plan.Calm || x.best.Size().Operations < before.Size().Operations:
			gained, idle = true, x.until(patience)
		}
	}
	return gained
}

// isSimple reports whether the best plan leaves little to gain.
func (x *simplifier) isSimple() bool {
	const fewOperations = 2
	size := x.best.Size()
	return IsPlain(x.best.Plan) && size.Faults < plainFaults && size.Operations <= fewOperations
}

// varied is a plan like one that fails at some time, after a few random changes. Mostly it has another seed.
func (s *stager) varied(p faults.Plan, fails sim.Time) faults.Plan {
	s.seed++
	p = p.Clone()
	p.Calm, p.Overrides, p.Reseed = p.Calm || s.below(2) == 0, nil, nil
	if s.below(4) > 0 {
		p.Seed = s.seed
		for i, e := range p.Faults {
			p.Faults[i].Fault = faults.Forget(e.Fault)
		}
	}
	if len(s.clients) > 0 && p.Workload == nil && s.below(2) == 0 {
		p.Quotas = s.quotas(p.Quotas)
	}
	for more := true; more && len(p.Faults) > 0; more = s.below(2) == 0 {
		p.Faults = s.changed(p, fails)
	}
	return p
}

// quotas are those of a plan, each lowered or raised by a little, or halved.
func (s *stager) quotas(old []faults.Quota) (all []faults.Quota) {
	for _, q := range old {
		q.Ops = []int{q.Ops, q.Ops / 2, max(q.Ops-1, 0), q.Ops + 1, s.below(3)}[s.below(5)]
		all = append(all, q)
	}
	return all
}

// changed is the faults of a plan with one removed, lengthened, moved or replaced, or with some time cut out before one.
func (s *stager) changed(p faults.Plan, fails sim.Time) []faults.Entry {
	const steps = 64
	list, i := p.Faults, s.below(len(p.Faults))
	e := &list[i]
	part := func(of sim.Time) sim.Time { return of / steps * sim.Time(s.below(steps+1)) }
	switch s.below(6) {
	case 0, 1:
		if len(list) > 1 && s.below(2) == 0 { // its predecessor takes over its time
			earlier := &list[max(i-1, 0)]
			earlier.For = s.lengthened(earlier.For, time.Duration(e.At-earlier.At)+e.For)
		}
		list = slices.Delete(list, i, i+1)
		if len(list) > 0 && s.below(3) == 0 { // what follows then comes earlier
			other := &list[s.below(len(list))]
			other.For -= time.Duration(part(sim.Time(other.For))) * 7 / 8
		}
	case 2:
		e.For = s.lengthened(e.For, e.For*time.Duration(2+s.below(3)))
	case 3:
		if e.After.Subject == 0 {
			e.At = max(p.Start, e.At+part(fails/4)-part(fails/4))
		} else if e.After.K > 1 { // an earlier event of that sort
			e.At, e.After.K = p.Start, 1+uint64(s.below(int(e.After.K)-1))
		}
	case 4:
		from, by := e.At, part(e.At-min(e.At, p.Start))
		for j := range list {
			if list[j].At >= from && list[j].After.Subject == 0 || s.below(2) == 0 {
				list[j].At = max(list[j].At-by, min(list[j].At, p.Start))
			}
		}
	default:
		if len(s.kinds) > 0 {
			other := s.fault()
			e.Fault = other.Fault
			if e.For == 0 || other.For == 0 { // only some kinds may last for the whole fault phase
				e.For = other.For
			}
		}
	}
	return list
}

// lengthened raises the length of a fault that has one, at most to the longest that restaging draws.
func (s *stager) lengthened(old, to time.Duration) time.Duration {
	if old == 0 {
		return 0
	}
	return max(old, min(to, s.longest))
}
