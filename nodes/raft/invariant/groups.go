package invariant

import (
	"slices"

	"distsim/sim"
)

// stepper is a Node that counts what it does. While the count stays, so does the State.
type stepper interface {
	Node
	Steps() *uint64 // where it counts
}

// Groups is every invariant of several groups, whose nodes are Steppers and run from the boot of
// their server on. Each invariant has one name for all groups. A group costs next to nothing at
// events that are not its own.
func Groups(name string, groups []Group) []sim.Invariant {
	c := &crowd{}
	panel := newPanel(name+".", slices.ContainsFunc(groups, func(g Group) bool { return g.Configured }), c.focus)
	for _, g := range groups {
		k := newKnowledge(g)
		k.panel, k.label = panel, g.Part+": "
		c.groups = append(c.groups, k)
	}
	return append(panel.Invariants(), witness(name+"."+savedBeforeSaid, c.groups...))
}

// crowd is what is known of all groups.
type crowd struct {
	groups []*knowledge
}

// present is a node, and how much it had done when it was last looked at.
type present struct {
	group *knowledge
	node  Node
	now   *uint64
	steps uint64
}

// focus judges all groups, as a server has begun or ended an incarnation, and from then on those
// that an event has changed.
func (c *crowd) focus(w *sim.World, id sim.NodeID) func() {
	if !id.IsServer() {
		return nil
	}
	var members []present
	for _, k := range c.groups {
		node := find(w, id, k.group.Part)
		k.inspect(k.member(w, id), node)
		if s, here := node.(stepper); here {
			members = append(members, present{k, node, s.Steps(), *s.Steps()})
		}
	}
	return func() {
		for i := range members {
			if m := &members[i]; m.steps != *m.now {
				m.steps = *m.now
				m.group.inspect(m.group.member(w, id), m.node)
			}
		}
	}
}
