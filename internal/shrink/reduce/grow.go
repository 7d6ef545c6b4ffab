package reduce

import (
	"cmp"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

// Removing one of a hundred faults shifts all later events, and the failure is gone. So a grower does not cut the failing
// run down. It looks for the failure in short new runs, in several ways, since each of them is the fastest for some bugs.

// A grower looks for a plan with fewer faults than the best one of a simplifier.
type grower struct {
	x *simplifier

	base             faults.Plan // of all candidates
	servers, clients []sim.NodeID
	asked            []faults.Quota // of the clients that may have a quota
	most             int            // faults of a candidate
	unit             time.Duration  // about one timeout of the system, which a go test has measured
	longest          time.Duration  // of the best plan's faults, or what a test of defaults may draw

	repertoire
	trail         map[step]*goal
	healthy, pool []*sprout
}

// fewFaults is how many a plan may have for random changes of it to be worth their runs.
const fewFaults = 16

// newGrower studies the run of the best plan.
func newGrower(x *simplifier) *grower {
	best := x.best
	g := &grower{x: x, base: best.Plan.Clone(), asked: best.Seen.Asked, most: min(best.Size().Faults-1, testable), longest: 3 * time.Second}
	g.base.Overrides, g.base.Reseed, g.base.Expect, g.base.Calm = nil, nil, nil, true
	if !IsPlain(best.Plan) {
		g.base.Workload, g.base.Quotas = x.failing.Plan.Workload, x.failing.Plan.Quotas
		g.most = min(max(g.most, plainFaults), len(x.failing.Plan.Faults)+len(x.failing.Plan.Overrides))
	}
	plan, _ := x.whole.timed(best.Plan, best.Seen)
	for _, e := range plan.Faults {
		g.longest = max(g.longest, e.For)
	}
	g.unit = g.longest / 8
	if text, measured := plan.Param("timeout"); measured {
		timeout, _ := time.ParseDuration(text)
		g.unit = max(timeout, 16*time.Millisecond)
	}
	x.whole.result(best.Plan, run.Options{Records: true, MaxRecords: best.Seen.Records}, func(r *run.Result) {
		g.servers, g.clients = slices.Clone(r.Servers), slices.Clone(r.Clients[:r.WorkloadClients()])
		points, end := pointsOf(r.Trace), best.Seen.At
		g.learn(plan, points, end)
		if n := len(g.all); n > 0 && len(plan.Overrides) == 0 { // the damage may be done long before it is reported
			end = min(end, g.all[n-1].At+sim.Time(g.all[n-1].For+g.unit))
		}
		g.trail = trailOf(points, end, g.unit)
	})
	return g
}

// grow reports whether it has found a plan with fewer faults within a budget. Its ways take turns, and each entry gets an equal share.
func (g *grower) grow(budget uint64) bool {
	type way struct {
		try   func() bool
		spent uint64
	}
	x, ways := g.x, []*way{{try: g.guess}}
	if x.whole.bounds.Script || g.most < 0 {
		return false
	}
	if len(g.servers) > 0 && g.most > 0 {
		ways = append(ways, &way{try: g.move}, &way{try: g.chain}, &way{try: g.follow}, &way{try: g.follow})
	}
	if g.elects && g.most > 1 && x.whole.inside && len(found(x.failing, x.whole.property).Ops) > 0 {
		ways = append(ways, &way{try: g.depose}, &way{try: g.depose}, &way{try: g.depose})
	}
	if g.most == 1 { // there is little to aim at
		ways = append(ways, &way{try: g.guess}, &way{try: g.guess}, &way{try: g.guess})
	}
	many, plain := x.best.Size().Faults > fewFaults, IsPlain(x.best.Plan)
	if many || !plain && x.whole.Sizes != nil { // in a small world, a seed's own faults may be few
		ways = append(ways, &way{try: g.reseed})
	}
	if !many && !plain {
		ways = append(ways, &way{try: g.walk}, &way{try: g.guess})
	}
	for over := x.until(budget); !over(); {
		next, before := slices.MinFunc(ways, func(a, b *way) int { return cmp.Compare(a.spent, b.spent) }), x.spent
		if next.try() {
			return true
		}
		x.spent = max(x.spent, before+leastCost) // a turn may end without a run
		next.spent += x.spent - before
	}
	return false
}

// offer makes a plan the best one if it fails and is no less simple. It reports whether the plan has fewer faults.
func (g *grower) offer(p faults.Plan, records uint64) bool {
	x, before := g.x, g.x.best
	if len(p.Faults) > max(g.most, len(before.Plan.Faults)) {
		return false
	}
	if n := len(p.Faults) + len(p.Overrides); x.whole.any && (n > testable || n >= before.Size().Faults) { // not worth another anomaly
		x.allowAnomalies(false)
		defer x.allowAnomalies(true)
	}
	if !x.try(p, records) {
		return false
	}
	gains := hasFewerFaults(&x.best, &before)
	if simpler(&before, &x.best) || x.whole.any && !gains {
		x.best = before
	}
	return gains
}

// fresh is a plan with a new seed and no faults.
func (g *grower) fresh() faults.Plan {
	g.x.seed++
	p := g.base.Clone()
	p.Seed, p.Faults = g.x.seed, []faults.Entry{}
	return p
}

// guess tries a few early faults in a very short run, without aiming them.
func (g *grower) guess() bool {
	p, earlier := g.fresh(), 2*g.below(2) // halvings of the gaps
	if g.below(3) == 0 && g.ration(&p, 4) {
		earlier = 2 * g.below(3)
	}
	for at, n := p.Start, min(pick(g, []int{1, 1, 1, 2, 2, 3}), g.most); n > 0; n-- {
		at += sim.Time(g.below(50)>>earlier) * sim.Time(10*time.Millisecond)
		if e, ok := g.unaimed(); ok {
			e.At = at
			p.Faults = append(p.Faults, e)
		}
	}
	return g.offer(p, 500<<g.below(3)+g.x.wait)
}

// ration gives the clients unequal quotas of at most so many operations, if they may have any.
func (g *grower) ration(p *faults.Plan, most int) bool {
	if p.Workload != nil || len(g.asked) == 0 {
		return false
	}
	p.Quotas = nil
	for _, q := range g.asked {
		p.Quotas = append(p.Quotas, faults.Quota{Client: q.Client, Ops: g.below(most + 1)})
	}
	return true
}

// reseed tries the beginning of another seed with its own faults, perhaps in a small world. A common bug shows early in some.
func (g *grower) reseed() bool {
	x, ask, was := g.x, g.x.glance, g.fresh()
	p := faults.Plan{Version: was.Version, Scenario: was.Scenario, Params: was.Params, Date: was.Date, FileSystem: was.FileSystem, Seed: was.Seed}
	if x.whole.Sizes != nil && g.below(2) == 0 {
		p.Params = pick(g, append(x.whole.Sizes.Worlds(p.Params), p.Params))
	}
	if g.below(3) == 0 {
		g.ration(&p, 8)
	}
	if g.endsEarly() {
		ask.Records = min(1000<<g.below(4), max(x.best.Seen.Records, 2000))
	} else {
		p.MaxChaos = g.unit << (2 + g.below(3))
	}
	seen, fails := x.ask(x.brief, p, ask)
	if !fails {
		return false
	}
	p, fails = x.whole.drawn(p)
	early := p
	early.Faults = slices.DeleteFunc(slices.Clone(p.Faults), func(e faults.Entry) bool { return e.At > seen.At })
	return fails && (g.offer(early, 0) || len(early.Faults) < len(p.Faults) && g.offer(p, 0))
}

// endsEarly reports whether the failure shows in a run that is cut off, and not only in a later phase.
func (g *grower) endsEarly() bool { return g.x.glance.Records > 0 && g.x.wait == 0 }

// chain adds up to three faults to a healthy run, each just after a situation like the one that it has met before.
func (g *grower) chain() (found bool) {
	s, found := g.start()
	if s == nil {
		return found
	}
	var list []faults.Entry
	var last sim.NodeID
	from, to := s.plan.Start+sim.Time(g.unit/2), s.plan.Start+sim.Time(3*g.unit)
	reveals := g.reveals && g.below(4) > 0
	for s != nil && !found && len(list) < min(g.most, plainFaults) {
		if g.below(2) == 0 {
			last = 0
		}
		m := g.draw()
		p, ok := g.aim(m, s, from, min(to, max(s.busy, from+sim.Time(g.unit))), last)
		if !ok || m.Fault == nil {
			break
		}
		e := g.after(p, m)
		list = g.x.whole.bounds.Clamp(append(slices.Clip(list), e), g.x.whole.original)
		from, to, last = e.At, e.At+sim.Time(list[len(list)-1].For+g.between(g.unit/16, g.unit)), p.node
		plan := s.plan
		plan.Faults = list
		if reveals {
			crash, node := g.crashes[len(g.crashes)-1], p.node
			if e.Fault.Kind() != "crash" {
				node = pick(g, g.servers)
			}
			plan.Faults = append(slices.Clip(list), faults.Entry{Fault: faults.Retarget(crash.Fault, faults.On(node)), At: to + microsecond, For: crash.For})
		}
		s, found = g.run(plan, s.pace)
	}
	return found
}

// move puts a few consecutive faults from the end of the failing run into a healthy one. It aims only the first.
func (g *grower) move() (found bool) {
	s, found := g.start()
	if s == nil || len(g.all) == 0 {
		return found
	}
	end := max(len(g.all)-g.below(2)*g.below(8), 1)
	window := g.all[max(end-1-g.below(min(g.most, 4)), 0):end]
	p, ok := g.aim(window[0], s, s.plan.Start+sim.Time(g.unit/2), s.plan.Start+sim.Time(3*g.unit), 0)
	if !ok {
		return false
	}
	plan, rename, stretch := s.plan, g.renaming(window[0].point, p), g.below(2) == 0
	shift := g.after(p, window[0]).At - window[0].At
	plan.Faults = nil
	for _, m := range window {
		plan.Faults = append(plan.Faults, faults.Entry{Fault: faults.Rename(m.Fault, rename), At: max(m.At+shift, p.at), Moment: m.Moment, For: m.For})
		if stretch {
			shift += sim.Time(g.between(g.unit/256, g.unit/8))
		}
	}
	_, found = g.run(plan, s.pace)
	return found
}

// depose isolates successive leaders: the first after it has served for a while, and the others at their elections. Some
// bugs of a new leader last for only one round trip, unless it is cut off.
func (g *grower) depose() (found bool) {
	s, found := g.start()
	most := min(g.most, 2+g.below(4)/3)
	for since := sim.Time(0); s != nil && !found && len(s.plan.Faults) < most; {
		i := slices.IndexFunc(s.points, func(p point) bool { return p.elected && p.at > since })
		if i < 0 || g.isRefused(faults.Isolate{}) {
			break
		}
		p, plan, first := s.points[i], s.plan, since == 0
		if first {
			p.at = max(p.at, plan.Start) + sim.Time(g.between(g.unit/32, g.unit))
		}
		cut := faults.Isolate{Target: faults.On(p.node), Clients: first && g.below(4) > 0}
		e := faults.Entry{Fault: cut, At: (p.at/microsecond + 1) * microsecond, For: g.between(g.unit, 4*g.unit)}
		plan.Faults, since = g.x.whole.bounds.Clamp(append(slices.Clip(plan.Faults), e), g.x.whole.original), e.At
		s, found = g.run(plan, s.pace)
	}
	return found
}

// start is a run without faults. Mostly it is one that earlier chains have used.
func (g *grower) start() (_ *sprout, found bool) {
	if len(g.healthy) > 0 && g.below(5) > 0 {
		return pick(g, g.healthy), false
	}
	plan, pace := g.fresh(), max(g.x.best.Seen.At/sim.Time(g.x.best.Seen.Records+1), 1)
	if len(g.healthy) > 0 {
		plan.Calm, pace = g.below(4) > 0, g.healthy[0].pace
	}
	s, found := g.run(plan, pace)
	if s == nil || found {
		return nil, found
	}
	g.healthy = append(g.healthy, s)
	return s, false
}

// run runs a plan until soon after its faults, and returns what later faults can be aimed at.
func (g *grower) run(plan faults.Plan, pace sim.Time) (s *sprout, found bool) {
	x, end := g.x, plan.Start+sim.Time(g.unit)
	for _, e := range plan.Faults {
		end = max(end, e.At+sim.Time(e.For))
	}
	end += sim.Time(2 * g.unit)
	o := run.Options{Records: true, Property: x.brief.property, Bound: 10 * g.unit, Shortcuts: run.Shortcuts{NoTexts: true}}
	if g.endsEarly() {
		o.MaxRecords = uint64(end/pace) + leastCost
	} else {
		plan.MaxChaos, o.Shortcuts.Until = time.Duration(end-plan.Start), x.brief.property
	}
	x.runs++
	x.brief.result(x.brief.held(plan), o, func(r *run.Result) {
		x.spent += r.Work() + leastCost
		found = x.brief.has(r)
		if len(plan.Faults) == 1 {
			g.noteModel(plan.Faults[0].Fault, r.OutsideModel == nil)
		}
		if r.OutsideModel == nil && !found {
			s = g.enter(plan, r, end)
		}
	})
	return s, found && g.offer(plan, 0)
}

// aim chooses a point of a run, of some node unless that is 0. If none has the template's situation, a similar one will do.
// Each situation is as likely as any other, so that a rare one is not lost among heartbeats.
func (g *grower) aim(m template, s *sprout, from, to sim.Time, node sim.NodeID) (point, bool) {
	likes := []func(point) bool{
		func(p point) bool { return p.situation == m.situation },
		func(p point) bool { return p.dirty == m.dirty && p.mark == m.mark },
		func(point) bool { return true },
	}
	if !m.aimed {
		likes = likes[2:]
	} else if g.below(3) == 0 {
		likes = likes[1:]
	}
	for _, like := range likes {
		var classes [][]point
		for _, p := range s.points {
			if from <= p.at && p.at <= to && (node == 0 || p.node == node) && like(p) {
				classes = sorted(classes, p, func(p point) situation { return p.situation })
			}
		}
		if len(classes) > 0 {
			return pick(g, pick(g, classes)), true
		}
	}
	return point{}, false
}
