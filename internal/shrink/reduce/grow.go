package reduce

import (
	"cmp"
	"math/bits"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/sim"
)

// Removing one of a hundred faults shifts all later events, and the failure is gone. So a grower does not cut the failing
// run down. It adds one fault at a time to a healthy run, just after a situation like the one that the fault has met before.

// A grower looks for a plain plan with the failure of a long run.
type grower struct {
	*stager
	x *simplifier

	all, crashes []template
	byKind       [][]template
	rare         [][]template // the crashes that have met unsynced writes, by their mark
	reveals      bool         // the last crash came shortly before the violation, so it may only have shown earlier damage
	messages     []string     // the types that servers have received
	refused      []faults.Kind

	healthy []*sprout
	unit    time.Duration // about one timeout of the system, which a go test has measured
}

// A sprout is a plan that does not fail yet, with the points of its run.
type sprout struct {
	plan   faults.Plan
	points []point
	busy   sim.Time // until when its clients began operations
	pace   sim.Time // between two records
}

// grow reports whether it has found the failure within a budget.
func (x *simplifier) grow(s *stager, budget uint64) bool {
	if x.whole.bounds.Script || x.best.Size().Faults == 0 || len(x.failing.Servers) == 0 {
		return false
	}
	g := newGrower(x, s)
	for over := x.until(budget); len(g.all) > 0 && !over(); {
		if g.chain() {
			return true
		}
	}
	return false
}

func newGrower(x *simplifier, s *stager) *grower {
	g := &grower{stager: s, x: x, unit: s.longest / 8}
	plan, ok := x.whole.timed(x.failing.Plan, shrink.Seen{})
	if !ok {
		return g
	}
	points, violated := pointsOf(x.failing.Trace), found(x.failing, x.whole.property).At
	if text, measured := plan.Param("timeout"); measured {
		timeout, _ := time.ParseDuration(text)
		g.unit = max(timeout, 16*time.Millisecond)
	}
	for _, p := range points {
		if p.event == sim.KindDeliver && !slices.Contains(g.messages, p.name) {
			g.messages = append(g.messages, p.name)
		}
	}
	for _, e := range plan.Faults {
		m := templateOf(e, points)
		if e.At > violated || e.Fault.Kind() == "pause" && len(plan.Overrides) > 0 { // the pauses of a schedule mean nothing elsewhere
			continue
		}
		g.all, g.byKind = append(g.all, m), sorted(g.byKind, m, func(m template) faults.Kind { return m.Fault.Kind() })
		if e.Fault.Kind() != "crash" {
			continue
		}
		g.crashes, g.reveals = append(g.crashes, m), violated-e.At < sim.Time(2*g.unit)
		if m.dirty {
			g.rare = sorted(g.rare, m, func(m template) string { return m.mark })
		}
	}
	return g
}

// chain adds up to three faults to a healthy run, and aims each at the run of those before it.
func (g *grower) chain() (found bool) {
	s, found := g.start()
	if s == nil {
		return found
	}
	var list []faults.Entry
	var last sim.NodeID
	from, to := s.plan.Start+sim.Time(g.unit/2), s.plan.Start+sim.Time(3*g.unit)
	reveals := g.reveals && g.below(4) > 0
	for s != nil && len(list) < plainFaults {
		if g.below(2) == 0 {
			last = 0
		}
		m := g.draw()
		p, ok := g.aim(m, s, from, min(to, max(s.busy, from+sim.Time(g.unit))), last)
		if !ok {
			break
		}
		e := faults.Entry{Fault: faults.Rename(m.Fault, g.renaming(m.point, p)), At: (p.at/microsecond + 1) * microsecond, Moment: m.Moment, For: m.For}
		list = g.x.whole.bounds.Clamp(append(slices.Clip(list), e), g.x.whole.original)
		from, to, last = e.At, e.At+sim.Time(list[len(list)-1].For+g.between(g.unit/16, g.unit)), p.node
		plan := s.plan
		plan.Faults = list
		if reveals {
			crash, node := g.crashes[len(g.crashes)-1], p.node
			if e.Fault.Kind() != "crash" {
				node = pick(g, g.x.failing.Servers)
			}
			plan.Faults = append(slices.Clip(list), faults.Entry{Fault: faults.Retarget(crash.Fault, faults.On(node)), At: to + microsecond, For: crash.For})
		}
		if s, found = g.run(plan, s.pace, len(list) < plainFaults); found {
			return true
		}
	}
	return false
}

// start is a run without faults. Mostly it is one that earlier chains have used.
func (g *grower) start() (_ *sprout, found bool) {
	if len(g.healthy) > 0 && g.below(8) > 0 {
		g.x.spent += leastCost // a chain may end without a run
		return pick(g, g.healthy), false
	}
	g.seed++
	plan := g.base.Clone()
	plan.Seed, plan.Faults, plan.Calm = g.seed, []faults.Entry{}, len(g.healthy) == 0 || g.below(4) > 0
	pace := max(g.x.best.Seen.At/sim.Time(g.x.best.Seen.Records+1), 1)
	if len(g.healthy) > 0 {
		pace = g.healthy[0].pace
	}
	s, found := g.run(plan, pace, true)
	if s == nil {
		return nil, found
	}
	g.healthy = append(g.healthy, s)
	return s, false
}

// run runs a plan until soon after its faults. If it does not have the failure, the result can be aimed at, if that is wanted.
func (g *grower) run(plan faults.Plan, pace sim.Time, wanted bool) (s *sprout, fails bool) {
	x, end := g.x, plan.Start+sim.Time(3*g.unit)
	for _, e := range plan.Faults {
		end = max(end, e.At+sim.Time(e.For))
	}
	end += sim.Time(2 * g.unit)
	o := run.Options{Records: wanted, Property: x.brief.property, Bound: 10 * g.unit}
	if x.glance.Records > 0 && x.wait == 0 {
		o.MaxRecords = uint64(end/pace) + leastCost
	} else { // the failure shows only in a later phase
		plan.MaxChaos, o.Shortcuts.Until = time.Duration(end-plan.Start), x.brief.property
	}
	x.runs++
	x.spent += leastCost
	x.brief.result(x.brief.held(plan), o, func(r *run.Result) {
		x.spent += r.Work()
		if f := found(r, x.brief.property); f != nil {
			fails = x.brief.same(r, f, shrink.Ask{})
		}
		if r.OutsideModel != nil && len(plan.Faults) == 1 {
			g.refused = append(g.refused, plan.Faults[0].Fault.Kind())
		}
		if wanted && r.OutsideModel == nil {
			s = newSprout(plan, r, end)
		}
	})
	return s, fails && x.try(plan, 0)
}

func newSprout(plan faults.Plan, r *run.Result, end sim.Time) *sprout {
	s := &sprout{plan: plan, points: pointsOf(r.Trace)}
	var records sim.Time
	for _, record := range r.Trace.Records() {
		if record.At > end {
			break
		}
		if records++; record.Kind == sim.KindInvoke {
			s.busy = record.At
		}
	}
	s.pace = max(min(r.End, end)/(records+1), 1)
	return s
}

// draw chooses the next fault. The last ones of the failing run are the likeliest.
func (g *grower) draw() template {
	recent := func(list []template) template {
		back := 0
		for g.below(3) > 0 {
			back++
		}
		return list[len(list)-1-back%len(list)]
	}
	switch n := g.below(10); {
	case n < 2 && len(g.crashes) > 0:
		return recent(g.crashes)
	case n/2 == 1 && len(g.rare) > 0:
		return pick(g, pick(g, g.rare))
	case n < 6 && len(g.all) > 0:
		m := recent(g.all)
		if g.below(2) == 0 { // the damage may be old, and of a rare kind
			m = pick(g, pick(g, g.byKind))
		}
		if m.Fault.Kind() != "crash" && m.For > 0 && g.below(2) == 0 {
			m.For = g.between(g.unit/2, 3*g.unit)
		}
		return m
	}
	return g.stock()
}

// stock is a plain fault that the model allows. It stands for what a planner does with many small ones.
func (g *grower) stock() template {
	servers, clients := g.x.failing.Servers, g.x.failing.Clients[:g.x.failing.WorkloadClients()]
	on, way := faults.On(servers[0]), pick(g, []string{faults.In, faults.Out})
	all := []faults.Fault{
		faults.Isolate{Target: on, Clients: g.below(2) == 0},
		faults.Pause{Target: on},
		faults.Hold{Scope: faults.Scope{Target: on, Way: way, Peers: servers[1:]}},
		faults.PartitionOneWay{Scope: faults.Scope{Target: on, Way: way}},
		faults.Duplicate{PPM: 300_000},
	}
	if len(clients) > 0 {
		all = append(all, faults.Straggler{From: []sim.NodeID{pick(g, clients)}, Duplicate: g.below(2) == 0, Count: 1 << g.below(3)})
	}
	if len(g.messages) > 0 {
		lost := faults.Filter{Type: pick(g, g.messages), To: servers[:1]}
		all = append(all, lost, faults.Filter{Type: lost.Type})
	}
	all = slices.DeleteFunc(all, func(f faults.Fault) bool { return slices.Contains(g.refused, f.Kind()) })
	if len(all) == 0 || !g.x.whole.inside { // without a model, only the failing run says what may happen
		return pick(g, g.all)
	}
	m := template{Entry: faults.Entry{Fault: pick(g, all), For: g.between(g.unit/2, 3*g.unit)}, point: point{node: servers[0]}}
	if m.Fault.Kind() == "isolate" && g.below(2) == 0 { // some bugs of a new leader last for one round trip, unless it is cut off
		m.elected, m.For = true, g.between(2*g.unit, 8*g.unit)
	}
	return m
}

// aim chooses a point of a run, of some node unless that is 0. If none has the template's situation, a similar one will do.
// Each situation is as likely as any other, so that a rare one is not lost among heartbeats.
func (g *grower) aim(m template, s *sprout, from, to sim.Time, node sim.NodeID) (point, bool) {
	likes := []func(point) bool{
		func(p point) bool { return p.situation == m.situation },
		func(p point) bool { return p.dirty == m.dirty && p.mark == m.mark },
		func(point) bool { return true },
	}
	if !m.aimed && m.elected {
		likes = []func(point) bool{func(p point) bool { return p.elected }, func(p point) bool { return p.leads }, likes[2]}
	} else if !m.aimed {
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

// renaming permutes the servers so that the node and the leader of one point become those of another.
func (g *grower) renaming(from, to point) func(sim.NodeID) sim.NodeID {
	names, free := map[sim.NodeID]sim.NodeID{}, slices.Clone(g.x.failing.Servers)
	rename := func(old, name sim.NodeID) {
		if i := slices.Index(free, name); i >= 0 && old != 0 && names[old] == 0 {
			names[old], free = name, slices.Delete(free, i, i+1)
		}
	}
	rename(from.node, to.node)
	rename(from.leader, to.leader)
	for _, old := range g.x.failing.Servers {
		if len(free) > 0 {
			rename(old, pick(g, free))
		}
	}
	return func(id sim.NodeID) sim.NodeID { return cmp.Or(names[id], id) }
}

// between draws a round time, and each doubling of the least is about as likely as any other.
func (g *grower) between(least, most time.Duration) time.Duration {
	const steps = 16
	d := least << g.below(bits.Len64(uint64(most/least))-1)
	d = min(d+d*time.Duration(g.below(steps*3/2))/steps, most)
	return max(d.Truncate(time.Millisecond), time.Millisecond)
}

func pick[T any](g *grower, list []T) T { return list[g.below(len(list))] }

// sorted adds a value to the class of those with its key, or begins a class.
func sorted[T any, K comparable](classes [][]T, x T, key func(T) K) [][]T {
	i := slices.IndexFunc(classes, func(class []T) bool { return key(class[0]) == key(x) })
	if i < 0 {
		return append(classes, []T{x})
	}
	classes[i] = append(classes[i], x)
	return classes
}
