package shard

import (
	"fmt"
	"slices"
	"strings"

	"distsim/nodes/raft"
	"distsim/sim"
)

// View shows the map's version and the moves that it orders and, for each group, its Raft node, its shards
// and how far their moves have come. The server's own role is coordinator while it gives a shard away,
// in the term in which it leads the shard's group.
func (s *Server) View(v *sim.View) {
	if s.latest == nil {
		return
	}
	role, term := "follower", raft.Term(0)
	for _, g := range s.groups {
		if g.raft.Leads() && slices.ContainsFunc(g.moves, func(t *transfer) bool { return !t.over }) {
			role, term = "coordinator", max(term, g.raft.Term())
		}
	}
	v.Text("role", role)
	v.Int("term", int64(term))
	v.Int("map", int64(s.latest.Version))
	if v.Wants("moves") {
		v.Text("moves", s.latest.moves())
	}
	if s.keeper != nil {
		v.Part(mapPart, s.keeper.raft)
	}
	for _, g := range s.groups {
		v.Part(g.part, g.raft)
		if v.Wants(g.part + ".shards") {
			v.Text(g.part+".shards", g.state.String())
		}
		if v.Wants(g.part + ".handover") {
			v.Text(g.part+".handover", g.handovers())
		}
	}
}

// moves lists the shards that are to move: shard 2 from g1 to g2.
func (m *Map) moves() string {
	var all []string
	for _, s := range m.Shards {
		if s.To != 0 {
			all = append(all, fmt.Sprintf("shard %d from g%d to g%d", s.ID, s.Group, s.To))
		}
	}
	return strings.Join(all, ", ")
}

// handovers lists the shards on their way to or from the group. Only the leader knows that it copies one.
func (g *member) handovers() string {
	var all []string
	for _, h := range g.state.held {
		switch t := g.transfer(h.ID, h.Epoch); {
		case h.Status == Arriving:
			all = append(all, fmt.Sprintf("shard %d from g%d at piece %d", h.ID, h.Group, h.next))
		case h.Status == Sealed:
			all = append(all, fmt.Sprintf("shard %d sealed for g%d with digest %08x", h.ID, h.To, h.Store.Hash()>>32))
		case h.leaving:
			all = append(all, fmt.Sprintf("shard %d waiting for transactions", h.ID))
		case t != nil:
			all = append(all, fmt.Sprintf("shard %d copying to g%d", h.ID, t.group))
		}
	}
	return strings.Join(all, ", ")
}

// String lists the shards: 1@3 [a, m) serving.
func (s *State) String() string {
	var all []string
	for _, h := range s.held {
		all = append(all, fmt.Sprintf("%d@%d %v %v", h.ID, h.Epoch, h.Range, h.Status))
	}
	return strings.Join(all, ", ")
}
