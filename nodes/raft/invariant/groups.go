package invariant

import "distsim/sim"

// Stepper is a Node that counts what it does. While the count stays, so does the State.
type Stepper interface {
	Node
	Steps() *uint64 // where it counts
}

// Groups is every invariant of several groups, whose nodes are Steppers and run from the boot of
// their server on. Each invariant has one name for all groups. A group costs next to nothing at
// events that are not its own.
func Groups(name string, groups []Group) []sim.Invariant {
	c := &crowd{}
	panel := newPanel(name+".", c.look)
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
	hosts  sim.PerNode[host]
}

// host is a server, with its nodes.
type host struct {
	incarnation uint32
	up          bool
	members     []present
}

// present is a node, and how much it had done when it was last looked at.
type present struct {
	group *knowledge
	node  Node
	now   *uint64
	steps uint64
}

// look judges the groups that the event has changed.
func (c *crowd) look(w *sim.World, id sim.NodeID) {
	if !id.IsServer() {
		return
	}
	h := c.hosts.Of(id)
	if h.incarnation != w.Incarnation(id) || h.up != w.Up(id) {
		c.meet(w, id, h)
		return
	}
	for i := range h.members {
		if m := &h.members[i]; m.steps != *m.now {
			m.steps = *m.now
			m.group.inspect(m.group.member(w, id), m.node)
		}
	}
}

// meet looks at all groups, as a server has begun or ended an incarnation.
func (c *crowd) meet(w *sim.World, id sim.NodeID, h *host) {
	*h = host{w.Incarnation(id), w.Up(id), h.members[:0]}
	for _, k := range c.groups {
		node := k.find(w, id)
		k.inspect(k.member(w, id), node)
		if s, here := node.(Stepper); here {
			h.members = append(h.members, present{k, node, s.Steps(), *s.Steps()})
		}
	}
}
