package reduce

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// vary walks from the best plan through random changes, and keeps each that fails and is no less simple. It ends when
// it has gained nothing for so many records, and reports whether it has gained.
func (g *grower) vary(patience uint64) (gained bool) {
	x := g.x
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
		operations := x.best.Size().Operations
		if g.walk() || x.best.Size().Operations < operations {
			gained, idle = true, x.until(patience)
		}
	}
	return gained
}

// walk tries one random change of the best plan, and reports whether that has fewer faults.
func (g *grower) walk() bool {
	best := g.x.best
	records := best.Seen.Records
	if len(best.Plan.Faults) > 1 { // with fewer faults it may take longer
		records += records / 2
	}
	return g.offer(g.varied(best.Plan, best.Seen.At), records)
}

// isSimple reports whether the best plan leaves little to gain.
func (x *simplifier) isSimple() bool {
	const fewOperations = 2
	size := x.best.Size()
	return IsPlain(x.best.Plan) && size.Faults < plainFaults && size.Operations <= fewOperations
}

// varied is a plan like one that fails at some time, after a few random changes. Mostly it has another seed.
func (g *grower) varied(p faults.Plan, fails sim.Time) faults.Plan {
	g.x.seed++
	p = p.Clone()
	p.Calm, p.Overrides, p.Reseed = p.Calm || g.below(2) == 0, nil, nil
	if g.below(4) > 0 {
		p.Seed = g.x.seed
		for i, e := range p.Faults {
			p.Faults[i].Fault = faults.Forget(e.Fault)
		}
	}
	if p.Workload == nil && g.below(2) == 0 {
		p.Quotas = g.quotas(p.Quotas)
	}
	for more := true; more && len(p.Faults) > 0; more = g.below(2) == 0 {
		p.Faults = g.changed(p, fails)
	}
	return p
}

// quotas are those of a plan, each lowered or raised by a little, or halved.
func (g *grower) quotas(old []faults.Quota) (all []faults.Quota) {
	for _, q := range old {
		q.Ops = []int{q.Ops, q.Ops / 2, max(q.Ops-1, 0), q.Ops + 1, g.below(3)}[g.below(5)]
		all = append(all, q)
	}
	return all
}

// changed is the faults of a plan with one removed, lengthened, moved or replaced, or with some time cut out before one.
func (g *grower) changed(p faults.Plan, fails sim.Time) []faults.Entry {
	const steps = 64
	list, i := p.Faults, g.below(len(p.Faults))
	e := &list[i]
	part := func(of sim.Time) sim.Time { return of / steps * sim.Time(g.below(steps+1)) }
	switch g.below(6) {
	case 0, 1:
		if len(list) > 1 && g.below(2) == 0 { // its predecessor takes over its time
			earlier := &list[max(i-1, 0)]
			earlier.For = g.lengthened(earlier.For, time.Duration(e.At-earlier.At)+e.For)
		}
		list = slices.Delete(list, i, i+1)
		if len(list) > 0 && g.below(3) == 0 { // what follows then comes earlier
			other := &list[g.below(len(list))]
			other.For -= time.Duration(part(sim.Time(other.For))) * 7 / 8
		}
	case 2:
		e.For = g.lengthened(e.For, e.For*time.Duration(2+g.below(3)))
	case 3:
		if e.After.Subject == 0 {
			e.At = max(p.Start, e.At+part(fails/4)-part(fails/4))
		} else if e.After.K > 1 { // an earlier event of that sort
			e.At, e.After.K = p.Start, 1+uint64(g.below(int(e.After.K)-1))
		}
	case 4:
		from, by := e.At, part(e.At-min(e.At, p.Start))
		for j := range list {
			if list[j].At >= from && list[j].After.Subject == 0 || g.below(2) == 0 {
				list[j].At = max(list[j].At-by, min(list[j].At, p.Start))
			}
		}
	default:
		if other, ok := g.unaimed(); ok {
			e.Fault = other.Fault
			if e.For == 0 || other.For == 0 { // only some kinds may last for the whole fault phase
				e.For = other.For
			}
		}
	}
	return list
}

// lengthened raises the length of a fault that has one, at most to the longest that growing draws.
func (g *grower) lengthened(old, to time.Duration) time.Duration {
	if old == 0 {
		return 0
	}
	return max(old, min(to, g.longest))
}
