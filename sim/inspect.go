package sim

// inspector is what runs after every event: an observer, a whole panel or any other invariant.
type inspector struct {
	lenses    *lenses              // in place of look; nil: it is not focused
	look      func(*World, NodeID) // nil: the invariant is checked
	panel     *Panel               // that look reports to, or nil
	invariant Invariant
}

// sortInvariants files the world's invariants under the occasions on which they are called.
func (w *World) sortInvariants() {
	w.cfg.Invariants = withConditions(w.cfg.Invariants)
	all := w.cfg.Invariants
	w.inspectors, w.witnesses, w.agreements = inspectorsAmong(all), witnessesAmong(all), agreementsAmong(all)
}

// inspectorsAmong are the calls that an event costs: one for the rules of a panel where they stand
// together, and none for what only judges messages.
func inspectorsAmong(all []Invariant) (out []inspector) {
	for i := 0; i < len(all); i++ {
		next := inspector{invariant: all[i]}
		switch x := all[i].(type) {
		case *sendAssertion:
			continue
		case observer:
			next.look = x.look
		case *lenses:
			next.lenses = x
		case *panelRule:
			if x.panel.heads(all[i:]) {
				next.lenses, next.look, next.panel = x.panel.lenses, x.panel.look, x.panel
				i += len(x.panel.rules) - 1
			}
		}
		out = append(out, next)
	}
	return out
}

// inspect runs the invariants after an event that touched a node.
func (w *World) inspect(m *machine) {
	all, node := w.inspectors, m.id
	for i := range all {
		switch x := &all[i]; {
		case x.lenses != nil:
			if !x.lenses.current(w, m) {
				x.lenses.prepare(w, m)
			}
			if look := x.lenses.of[m.index].look; look != nil {
				look()
			}
			if x.panel != nil && x.panel.news {
				x.panel.tell(w)
			}
		case x.look != nil:
			if x.look(w, node); x.panel != nil && x.panel.news {
				x.panel.tell(w)
			}
		case len(w.violated) == 0 || !w.failed[x.invariant.Name()]:
			if v := x.invariant.Check(w, node); v != nil {
				w.breaks(x.invariant, v)
			}
		}
	}
}

// witness is an invariant that sees messages leave.
type witness struct {
	leaves    func(w *World, from, to NodeID, m Message) *Violation
	invariant Invariant
}

func witnessesAmong(all []Invariant) (out []witness) {
	for _, inv := range all {
		switch x := inv.(type) {
		case *sendAssertion:
			out = append(out, witness{x.leaves, inv})
		case Witness:
			out = append(out, witness{x.Leaves, inv})
		}
	}
	return out
}

// witness lets the invariants see a message that has just left.
func (w *World) witness(from NodeID, o *outgoing) {
	w.leaving = o.part
	all := w.witnesses
	for i := range all {
		x := &all[i]
		if len(w.violated) > 0 && w.failed[x.invariant.Name()] {
			continue
		}
		if v := x.leaves(w, from, o.to, o.msg); v != nil {
			w.breaks(x.invariant, v)
		}
	}
}

// breaks enters what an invariant has found.
func (w *World) breaks(inv Invariant, v *Violation) {
	v.Property = inv.Name()
	w.violate(*v)
}
