package sim

import "slices"

// Panel is a group of invariants, called its rules, that one function checks together. An event then costs one call,
// however many rules there are. Create a new Panel for each world:
//
//	p = sim.NewPanel(look, "one-leader", "log-matching") // look calls p.Report
//	w.AddInvariant(p.Invariants()...)
type Panel struct {
	look   func(w *World, node NodeID)
	lenses *lenses // what look goes through; nil: it is not focused
	rules  []Invariant
	found  []*Violation // by rule, the first of each
	news   bool         // the world has yet to hear of one of them

	// For rules that are checked one by one: the latest look, and a count of all.
	event uint64
	node  NodeID
	looks uint64
}

// NewPanel returns a Panel with one rule for each name. The rules are numbered from 0, and a rule with an empty name is
// left out. The function look is called after every event, and passes the violations that it finds to [Panel.Report].
func NewPanel(look func(w *World, node NodeID), names ...string) *Panel {
	p := &Panel{look: look, rules: make([]Invariant, 0, len(names)), found: make([]*Violation, len(names))}
	for i, name := range names {
		if name != "" {
			p.rules = append(p.rules, &panelRule{panel: p, number: i, name: name})
		}
	}
	return p
}

// Invariants returns the rules, for [World.AddInvariant]. You may filter, reorder or wrap them, but an event then costs
// one call for each rule.
func (p *Panel) Invariants() []Invariant { return slices.Clone(p.rules) }

// Report records a violation of a rule, unless v is nil. Only the first violation of each rule is kept.
func (p *Panel) Report(rule int, v *Violation) {
	if v != nil && !p.hasViolation(rule) {
		p.found[rule], p.news = v, true
	}
}

// hasViolation reports whether a rule has been violated, and so need not be judged again.
func (p *Panel) hasViolation(rule int) bool { return p.found[rule] != nil }

// panelRule is one rule as an Invariant.
type panelRule struct {
	panel  *Panel
	number int
	name   string
	seen   uint64 // the look that it has answered from last
}

func (r *panelRule) Name() string { return r.name }

// Check has the panel look, unless it has just done so for another rule.
func (r *panelRule) Check(w *World, node NodeID) *Violation {
	p := r.panel
	if r.seen == p.looks || p.event != w.events || p.node != node {
		p.event, p.node = w.events, node
		p.looks++
		p.look(w, node)
	}
	r.seen = p.looks
	return p.found[r.number]
}

// tell enters what the panel has found into the world.
func (p *Panel) tell(w *World) {
	p.news = false
	for _, inv := range p.rules {
		if v := p.found[inv.(*panelRule).number]; v != nil {
			w.breaks(inv, v)
		}
	}
}

// heads reports whether a list begins with all rules of the panel.
func (p *Panel) heads(list []Invariant) bool {
	return len(list) >= len(p.rules) && slices.Equal(list[:len(p.rules)], p.rules)
}
