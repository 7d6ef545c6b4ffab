package compare

import (
	"cmp"
	"slices"
	"strings"

	"distsim/internal/describe/portable"
	"distsim/sim"
)

// mostLater is how many steps Failure returns after the first.
const mostLater = 3

// Failure compares a run A that violates a property with a run B of the same plan. It returns the first step
// that differs, or nil if none does. That step is often harmless, so it also returns a few later ones, in
// order, from which a chain of differences leads to the violation.
func Failure(a, b *portable.Run, property string) (first *Parting, later []Parting) {
	first = Runs(a, b).Step
	c := &comparison{a: newSide(a), b: newSide(b), fine: true}
	past := c.past(property)
	if len(past) > 0 && (first == nil || past[0].either().At < first.at()) { // in bytes or timers, which Runs tries last
		first = c.parting(past[0].a, past[0].b, past[0].differs)
	}
	often := map[string]int{}
	for _, p := range past {
		for _, e := range slices.Concat(c.unmatched(p.a, p.b), c.unmatched(p.b, p.a)) {
			often[typeOf(e)]++
		}
	}
	later = []Parting{}
	for _, p := range c.choose(slices.DeleteFunc(past, first.tells)) {
		later = append(later, *c.rarest(p, often))
	}
	return first, later
}

// rarest tells a pair by the type of effect that differs least often, as one that always does may be harmless.
func (c *comparison) rarest(p *pair, often map[string]int) *Parting {
	onlyA, onlyB := c.unmatched(p.a, p.b), c.unmatched(p.b, p.a)
	all := slices.Concat(onlyA, onlyB)
	if len(all) == 0 {
		return c.parting(p.a, p.b, p.differs)
	}
	rare := typeOf(slices.MinFunc(all, func(e, f *portable.Record) int { return cmp.Compare(often[typeOf(e)], often[typeOf(f)]) }))
	other := func(e *portable.Record) bool { return typeOf(e) != rare }
	x, y := *p.a, *p.b
	x.effects, y.effects = slices.DeleteFunc(onlyA, other), slices.DeleteFunc(onlyB, other)
	told := c.parting(&x, &y, p.differs)
	for _, e := range []*Event{told.A, told.B} {
		if e.Then == nothingMore { // which would deny its other effects
			e.Then = "does not do that"
		}
	}
	return told
}

// unmatched are the effects of a step that the other one lacks; none if a step is missing.
func (c *comparison) unmatched(x, other *step) []*portable.Record {
	if x == nil || other == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(x.effects), func(e *portable.Record) bool {
		return slices.ContainsFunc(other.effects, func(o *portable.Record) bool { return c.sameEffect(e, o) })
	})
}

func typeOf(effect *portable.Record) string { return effect.Kind + " " + effect.Name }

// at is when the runs part.
func (p *Parting) at() sim.Time {
	if p.A == nil || p.B != nil && p.B.At < p.A.At {
		return p.B.At
	}
	return p.A.At
}

// tells reports whether a parting has all steps of a pair.
func (p *Parting) tells(x *pair) bool {
	has := func(e *Event, s *step) bool { return s == nil || e != nil && e.Record == s.Seq }
	return has(p.A, x.a) && has(p.B, x.b)
}

// past lists, by time, the differing pairs that can have led to the violation: those of the nodes where it
// was found, and those of other nodes as far as a differing message connects them.
func (c *comparison) past(property string) []*pair {
	nodes, until := c.a.violation(property)
	of := map[*step]*pair{}
	var named, others []*pair
	for _, node := range names(c.a.machines, c.b.machines) {
		var last *pair
		for _, p := range c.pairs(node) {
			of[p.a], of[p.b] = p, p
			if p.differs != nil && p.either().At <= until {
				last = p
			}
		}
		if last != nil && slices.Contains(nodes, node) {
			named = append(named, last)
		} else if last != nil {
			others = append(others, last)
		}
	}
	delete(of, nil)
	if named == nil {
		named = others
	}
	return slices.DeleteFunc(c.ancestors(named, of), func(p *pair) bool { return p.either().At > until })
}

// ancestors are the differing pairs that some pairs depend on, and those themselves, by time.
func (c *comparison) ancestors(todo []*pair, of map[*step]*pair) (all []*pair) {
	seen := map[*pair]bool{nil: true}
	for ; len(todo) > 0; todo = todo[1:] {
		p := todo[0]
		if seen[p] {
			continue
		}
		seen[p], todo = true, append(todo, p.earlier)
		if p.differs == nil {
			continue
		}
		all = append(all, p)
		if !p.sameEvent() {
			todo = append(todo, of[c.a.cause(p.a)], of[c.b.cause(p.b)])
		}
	}
	slices.SortStableFunc(all, byTime)
	return all
}

func byTime(p, q *pair) int {
	x, y := p.either(), q.either()
	return cmp.Or(cmp.Compare(x.At, y.At), cmp.Compare(x.Seq, y.Seq))
}

// violation says at which nodes and when a run was found to violate a property: for a history, at the clients
// of the operations that prove it.
func (s *side) violation(property string) (nodes []string, at sim.Time) {
	i := slices.IndexFunc(s.Findings, func(f portable.Finding) bool { return f.Property == property && f.Verdict != "unknown" })
	if i < 0 {
		return nil, s.Header.End
	}
	f := &s.Findings[i]
	if len(f.Ops) == 0 {
		return f.Nodes, cmp.Or(f.At, s.Header.End)
	}
	for _, o := range s.Operations {
		if slices.Contains(f.Ops, o.ID) {
			client, _, _ := strings.Cut(o.ID, "#")
			nodes, at = append(nodes, client), max(at, o.InvokedAt, o.ReturnedAt)
		}
	}
	return nodes, at
}

// cause is the step that sent the message of a step, or set its timer; nil if there is none.
func (s *side) cause(x *step) *step {
	if x == nil {
		return nil
	}
	for r := x.Record; r.Cause > 0 && r.Cause < r.Seq; r = &s.Records[r.Cause-1] {
		if found := s.steps[r.Cause]; found != nil {
			return found
		}
	}
	return nil
}

// choose picks the pairs that say most about the code, and returns them by time. Of pairs that differ in the
// same way it takes the one nearest to the failure.
func (c *comparison) choose(past []*pair) []*pair {
	type group struct {
		best  *pair
		count int
	}
	var groups []*group // by their first pairs
	byWay := map[string]*group{}
	for _, p := range past {
		if p.either().Peer != "" && slices.Equal(p.differs, []string{"text"}) { // the sender's step shows that
			continue
		}
		way := c.way(p)
		g := byWay[way]
		if g == nil {
			g = &group{best: p}
			groups, byWay[way] = append(groups, g), g
		}
		if g.count++; c.distance(p) <= c.distance(g.best) {
			g.best = p
		}
	}
	const often = 4 // a way that recurs is more likely a new format than a mistake
	slices.SortStableFunc(groups, func(g, h *group) int {
		d := c.distance(g.best)
		if e := c.distance(h.best); d != e || d != otherEvent {
			return cmp.Or(cmp.Compare(d, e), cmp.Compare(min(g.count/often, 1), min(h.count/often, 1)))
		}
		return byTime(h.best, g.best)
	})
	var chosen []*pair
	for _, g := range groups[:min(len(groups), mostLater)] {
		chosen = append(chosen, g.best)
	}
	slices.SortFunc(chosen, byTime)
	return chosen
}

// How directly a pair shows a change of the code.
const (
	sameState  = iota // the node reacts differently to the same event, and showed the same view before
	otherState        // the same, but its view already differed
	otherEvent        // it got something else, which follows from an earlier difference
)

func (c *comparison) distance(p *pair) int {
	switch {
	case !p.sameEvent():
		return otherEvent
	case sameFields(c.both(p.a.before), c.both(p.b.before)):
		return sameState
	}
	return otherState
}

// way says how a pair differs, without values and nodes: the type of event, and the fields and effects that
// only one run has.
func (c *comparison) way(p *pair) string {
	way := append([]string{p.either().Kind, p.either().Name}, p.differs...)
	if p.a == nil || p.b == nil {
		return strings.Join(way, " ")
	}
	for _, s := range [][2]*step{{p.a, p.b}, {p.b, p.a}} {
		way = append(way, "|")
		for _, f := range without(c.both(s[0].View), s[1].View) {
			way = append(way, f.Name)
		}
		for _, e := range c.unmatched(s[0], s[1]) {
			way = append(way, typeOf(e))
		}
	}
	return strings.Join(slices.Compact(way), " ")
}
