package reduce

import (
	"cmp"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

// The steps of the failing run are a trail. A new run that has one of its rare steps may be on the way to the failure,
// so it is the one to add a fault to.

// A goal is a step of the trail.
type goal struct {
	step
	weight int  // the later in the failing run, the more
	lost   bool // its message, the last time
	hits   int  // the new runs that have had it
}

func (g *goal) value() int { return g.weight << 16 / g.hits }

func trailOf(points []point, end sim.Time, unit time.Duration) map[step]*goal {
	trail := map[step]*goal{}
	for _, p := range points {
		if p.at <= end {
			g := &goal{step: p.step, lost: p.lost, weight: 1 + 64/(3+int((end-p.at)/sim.Time(unit)))}
			if p.lost {
				g.weight *= 2
			}
			trail[p.step] = g
		}
	}
	return trail
}

// A sprout is a plan that does not fail yet, with the points of its run.
type sprout struct {
	plan   faults.Plan
	points []point
	goals  []*goal  // that it has reached
	busy   sim.Time // until when its clients began operations
	pace   sim.Time // between two records
	tries  int
}

// promise is high for a sprout with rare goals and few faults that has seldom been followed.
func (s *sprout) promise() (sum int) {
	for _, g := range s.goals {
		sum += g.value()
	}
	return sum / (8 + s.tries) / (2 + len(s.plan.Faults))
}

func byPromise(a, b *sprout) int { return cmp.Compare(a.promise(), b.promise()) }

// enter makes a sprout of a run whose faults are over at some time. The pool keeps the most promising ones.
func (g *grower) enter(plan faults.Plan, r *run.Result, end sim.Time) *sprout {
	const poolSize = 64
	s, records := &sprout{plan: plan, points: pointsOf(r.Trace)}, sim.Time(1)
	for _, record := range r.Trace.Records() {
		if record.At > end {
			break
		}
		records++
		if record.Kind == sim.KindInvoke {
			s.busy = record.At
		}
	}
	s.pace = max(min(r.End, end)/records, 1)
	for _, p := range s.points {
		if goal := g.trail[p.step]; goal != nil && !slices.Contains(s.goals, goal) {
			goal.hits++
			s.goals = append(s.goals, goal)
		}
	}
	if len(g.pool) == poolSize {
		worst := slices.MinFunc(g.pool, byPromise)
		g.pool = slices.DeleteFunc(g.pool, func(s *sprout) bool { return s == worst })
	}
	if len(s.goals) > 0 {
		g.pool = append(g.pool, s)
	}
	return s
}

// follow removes, resizes or adds one fault of a promising sprout.
func (g *grower) follow() bool {
	const enough = 8 // sprouts to choose from
	if len(g.pool) < enough {
		return g.chain()
	}
	s := slices.MaxFunc([]*sprout{pick(g, g.pool), pick(g, g.pool), pick(g, g.pool), pick(g, g.pool), pick(g, g.pool)}, byPromise)
	s.tries++
	plan, p, n := s.plan.Clone(), g.rarePoint(s), g.below(10)
	list := plan.Faults
	if len(list) > 0 && (n < 2 || n >= 4 && len(list) >= g.most) {
		i := g.below(len(list))
		list = slices.Delete(list, i, i+1)
	}
	if n >= 4 || len(list) == 0 {
		if e := g.faultAt(p); e.Fault != nil {
			list = append(list, e)
		}
	} else if e := &list[g.below(len(list))]; n > 0 && e.For > 0 {
		e.For = g.between(g.unit/4, 4*g.unit)
		if p.at > e.At && g.below(2) == 0 {
			e.For = time.Duration(p.at - e.At + microsecond).Truncate(time.Microsecond)
		}
	}
	slices.SortStableFunc(list, func(a, b faults.Entry) int { return cmp.Compare(a.At, b.At) })
	plan.Faults = g.x.whole.bounds.Clamp(list, g.x.whole.original)
	_, found := g.run(plan, s.pace)
	return found
}

// faultAt loses or delays what a point sends, or is any fault at or shortly before that point.
func (g *grower) faultAt(p point) faults.Entry {
	if p.send != "" && g.x.whole.inside && (g.below(4) == 0 || g.trail[p.step].lost && g.below(2) == 0) {
		to := []sim.NodeID{p.to}
		f := pick(g, []faults.Fault{faults.Filter{Type: p.send, To: to}, faults.Filter{Type: p.send}, faults.Straggler{Type: p.send, To: to}})
		if !g.isRefused(f) {
			return faults.Entry{Fault: f, At: max((p.at/microsecond-1)*microsecond, g.base.Start), For: g.between(g.unit/2, 3*g.unit)}
		}
	}
	if g.below(3) == 0 {
		p.at = max(p.at-sim.Time(g.between(g.unit/256, g.unit)), g.base.Start)
	}
	if g.below(3) == 0 {
		p.node = pick(g, g.servers)
	}
	if m := g.draw(); m.Fault != nil {
		return g.after(p, m)
	}
	return faults.Entry{}
}

// rarePoint draws a goal of a sprout by its value, and one of the points that have reached it.
func (g *grower) rarePoint(s *sprout) point {
	sum, chosen := 0, s.goals[0]
	for _, goal := range s.goals {
		sum += goal.value() + 1
		if g.below(sum) <= goal.value() {
			chosen = goal
		}
	}
	return pick(g, slices.DeleteFunc(slices.Clone(s.points), func(p point) bool { return p.step != chosen.step }))
}
