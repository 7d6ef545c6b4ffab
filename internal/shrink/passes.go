package shrink

import (
	"slices"

	"distsim/faults"
	"distsim/internal/shrink/ddmin"
	"distsim/sim"
)

// reduce lists the operations, which may make the failure larger at first, and descends from there.
func (s *searcher) reduce() {
	s.list()
	s.descend()
}

// descend removes what it can until nothing changes.
func (s *searcher) descend() {
	for before := s.weight(&s.best) + 1; s.weight(&s.best) < before && !s.over(); {
		before = s.weight(&s.best)
		s.calm()
		s.fewerFaults()
		s.fewerOperations()
		s.smallerWorlds()
		s.milder()
		s.sooner()
	}
	if !s.over() {
		s.minimal[fingerprint(s.best.Plan)] = true
	}
}

// list puts the operations into the plan, where single ones can be removed. Clients with a list take
// other pauses, so other seeds may have to help.
func (s *searcher) list() {
	if s.best.Plan.Workload != nil || s.Listed == nil || s.o.KeepClients {
		return
	}
	listed, ok := s.Listed(s.best.Plan.Clone())
	if !ok {
		return
	}
	seeds := make([]faults.Plan, 8)
	for k := range seeds {
		seeds[k] = listed
		seeds[k].Seed += uint64(k)
	}
	s.first(seeds, 1000+int(s.best.Seen.Records))
}

func (s *searcher) calm() {
	if !s.best.Plan.Calm {
		p := s.best.Plan.Clone()
		p.Calm = true
		s.try(p, 0)
	}
}

// drop removes parts of a list of the best plan. It runs several candidates at once if the search is wide enough.
func (s *searcher) drop(slack int, length func(*faults.Plan) int, without func(p *faults.Plan, from, to int)) {
	var next []faults.Plan
	remove := func(from, to int) bool {
		if len(next) == 0 {
			for end := to; end > 0 && len(next) < s.o.Width; end -= to - from {
				p := s.best.Plan.Clone()
				without(&p, max(0, end-(to-from)), end)
				next = append(next, p)
			}
			s.foresee(next, s.most())
		}
		removed := s.try(next[0], slack)
		if next = next[1:]; removed {
			next = nil
		}
		return removed
	}
	ddmin.List{Len: func() int { return length(&s.best.Plan) }, Remove: remove, Over: s.over}.Halve()
}

func (s *searcher) fewerFaults() {
	slack := 0
	if s.ownWorkload() {
		slack = anyWeight
	}
	s.drop(slack, func(p *faults.Plan) int { return len(p.Faults) }, func(p *faults.Plan, from, to int) { p.Faults = slices.Delete(p.Faults, from, to) })
	s.drop(slack, func(p *faults.Plan) int { return len(p.Overrides) }, func(p *faults.Plan, from, to int) { p.Overrides = slices.Delete(p.Overrides, from, to) })
}

// joinCrashes makes one fault of the crashes that begin and end together, if runs are costly.
func (s *searcher) joinCrashes() {
	for i := 0; s.ownWorkload() && i < len(s.best.Plan.Faults); i++ {
		s.first(withCrashesJoined(s.best.Plan, i), anyWeight)
	}
}

// withCrashesJoined gives the i-th fault the nodes of the later crashes at its time. It returns a plan with the default
// crash model, and one with each of theirs; nil if there is nothing to join.
func withCrashesJoined(p faults.Plan, i int) (out []faults.Plan) {
	first := p.Faults[i]
	rest, models := slices.Clone(p.Faults[:i]), []sim.CrashModel{0}
	var nodes []sim.NodeID
	for j, e := range p.Faults[i:] {
		crash, isCrash := e.Fault.(faults.Crash)
		together := e.At == first.At && e.After == first.After && e.Moment == first.Moment && e.For == first.For
		switch {
		case isCrash && together && crash.BeforeEffect == 0 && len(crash.Target.Known()) > 0:
			nodes, models = append(nodes, crash.Target.Known()...), append(models, crash.Model)
		case j == 0:
			return nil
		default:
			rest = append(rest, e)
		}
	}
	if len(rest) == len(p.Faults)-1 {
		return nil
	}
	slices.Sort(nodes)
	slices.Sort(models)
	target := faults.On(slices.Compact(nodes)...)
	for _, model := range slices.Compact(models) {
		first.Fault = faults.Crash{Target: target, Model: model}
		q := p.Clone()
		q.Faults = slices.Insert(slices.Clone(rest), i, first)
		out = append(out, q)
	}
	return out
}

func (s *searcher) fewerOperations() {
	if s.best.Plan.Workload != nil {
		s.drop(0, func(p *faults.Plan) int { return len(p.Workload.Calls) },
			func(p *faults.Plan, from, to int) { p.Workload.Calls = slices.Delete(p.Workload.Calls, from, to) })
		return
	}
	for i := 0; i < len(s.best.Plan.Quotas); i++ {
		for _, less := range []func(n int) int{func(int) int { return 0 }, func(n int) int { return n / 2 }, func(n int) int { return n - 1 }} {
			for s.fewerOf(i, less) {
			}
		}
	}
}

// fewerOf lets one client ask less.
func (s *searcher) fewerOf(i int, less func(int) int) bool {
	p := s.best.Plan.Clone()
	if i >= len(p.Quotas) || p.Quotas[i].Ops == 0 {
		return false
	}
	p.Quotas[i].Ops = less(p.Quotas[i].Ops)
	return s.try(p, 0)
}

// smallerWorlds takes parameters a step down, with the plan fitted to who is left.
func (s *searcher) smallerWorlds() {
	if s.Smaller == nil {
		return
	}
	for again := true; again; {
		var candidates []faults.Plan
		for _, params := range s.Smaller(s.best.Plan.Params) {
			candidates = append(candidates, s.fitted(s.best.Plan, params))
		}
		again = s.first(candidates, 0)
	}
}

// milder makes faults shorter and weaker.
func (s *searcher) milder() {
	for i := 0; i < len(s.best.Plan.Faults); i++ {
		for s.milderOne(i) {
		}
	}
}

func (s *searcher) milderOne(i int) bool {
	if i >= len(s.best.Plan.Faults) {
		return false
	}
	var candidates []faults.Plan
	for _, e := range milder(s.best.Plan.Faults[i]) {
		p := s.best.Plan.Clone()
		p.Faults[i] = e
		candidates = append(candidates, p)
	}
	return s.first(candidates, 1)
}
