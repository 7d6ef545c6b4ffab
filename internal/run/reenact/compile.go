package reenact

import (
	"cmp"
	"slices"

	"distsim/faults"
	"distsim/sim"
)

// A compiler writes the plan under which the scheduler repeats what the player runs. A nil compiler does nothing.
type compiler struct {
	player *player
	plan   faults.Plan
	drawn  map[sim.Identity]int64 // what the seed says about messages and syncs

	origins map[sim.Identity]uint64 // of the values of overridden draws; may be nil
}

func (c *compiler) overrideDraw(o faults.Override, origin uint64) {
	if c != nil && c.origins != nil {
		c.origins[o.ID] = origin
	}
	c.override(o)
}

func (c *compiler) override(o faults.Override) {
	if c != nil {
		c.plan.Overrides = append(c.plan.Overrides, o)
	}
}

// decide overrides a decision about a message or a sync, unless the seed makes the same.
func (c *compiler) decide(id sim.Identity, purpose sim.Purpose, value int64) {
	id.Purpose = purpose
	kind := sim.Chance
	if purpose == sim.ForLatency {
		kind = sim.Value
	}
	if drawn, known := c.drawn[id]; drawn != value || !known && kind == sim.Value {
		c.override(faults.Override{ID: id, Kind: kind, Value: value})
	}
}

func (c *compiler) name(index int32) string { return c.player.World.Trace().Names[index].Name }

func (c *compiler) synced(s *pendingSync, took sim.Time) {
	if c != nil {
		c.decide(sim.Identity{Subject: sim.OfSync, Node: sim.NodeID(s.To), Name: c.name(s.Name), K: s.K}, sim.ForLatency, int64(took))
	}
}

// unfinished makes a node's oldest sync outlast its crash.
func (c *compiler) unfinished(n *node, crash sim.Time) {
	if c != nil && len(n.syncs) > 0 {
		c.synced(&n.syncs[0], c.player.sync.possible(max(crash+1-n.syncStart(), c.player.sync.usual)))
	}
}

// finish adds the faults, the fates of the messages, and the operations that the clients have begun.
func (c *compiler) finish(p *player) {
	if c == nil {
		return
	}
	c.plan.Faults = append([]faults.Entry{}, p.entries...)
	slices.SortStableFunc(c.plan.Faults, func(a, b faults.Entry) int { return cmp.Compare(a.At, b.At) })
	for i := 1; i < len(p.messages); i++ {
		if m := &p.messages[i]; m.From != m.To {
			c.message(m)
		}
	}
	for i := range p.all {
		if n := &p.all[i]; p.mayQuit(n) {
			c.plan.Quotas = slices.DeleteFunc(c.plan.Quotas, func(q faults.Quota) bool { return q.Client == n.ID.Ordinal() })
			c.plan.Quotas = append(c.plan.Quotas, faults.Quota{Client: n.ID.Ordinal(), Ops: p.kernel.Operation(uint32(n.ID))})
		}
	}
}

func (c *compiler) message(m *message) {
	id := sim.Identity{Subject: sim.OfMessage, Node: sim.NodeID(m.From), Peer: sim.NodeID(m.To), Name: c.name(m.Name), K: m.K}
	c.decide(id, sim.ForDuplicate, int64(m.taken/2))
	arrivals := m.arrivals[:m.taken]
	if m.taken == 0 && m.missable == 0 {
		c.decide(id, sim.ForLoss, 1)
		return
	}
	if m.taken == 0 {
		arrivals = []sim.Time{m.missable}
	}
	c.decide(id, sim.ForLoss, 0)
	for i, at := range arrivals {
		id.Copy = uint8(i)
		c.decide(id, sim.ForLatency, int64(at-m.sent))
	}
}
