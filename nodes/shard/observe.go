package shard

import (
	"distsim/nodes/raft"
	group "distsim/nodes/raft/invariant"
	"distsim/nodes/shard/invariant"
	"distsim/sim"
)

// Invariants are those of the shards, and of the Raft groups of all servers. Pass them to one world
// only.
func Invariants(cfg Config) []sim.Invariant {
	return append(invariant.All(), raft.InvariantsOf(cfg.Parts())...)
}

// Parts names the parts in which the Raft groups run.
func (c Config) Parts() []string {
	parts := []string{mapPart}
	for g := 1; g <= max(c.Groups, 1); g++ {
		parts = append(parts, partOf(g))
	}
	return parts
}

// Changes counts what has changed hands or shape in the groups of this server.
func (s *Server) Changes() uint64 { return s.changes }

// Members is what the server's groups hold, as the invariants see it.
func (s *Server) Members() []invariant.Member {
	all := make([]invariant.Member, len(s.groups))
	for i, g := range s.groups {
		all[i] = invariant.Member{Group: g.group, Changes: g.state.changes}
		for _, h := range g.state.held {
			all[i].Shards = append(all[i].Shards, invariant.Shard{
				ID: h.ID, From: h.From, End: h.End, Epoch: uint64(h.Epoch), Handed: h.Handed, Sealed: h.Status == Sealed,
				Serves: h.Status != Arriving && s.cfg.Owner(h, h.Epoch),
			})
		}
	}
	return all
}

// Group is one of the server's Raft nodes as the invariants see it.
func (s *Server) Group(part string) group.Node {
	if s.keeper != nil && part == mapPart {
		return s.keeper.raft.Group(part)
	}
	for _, g := range s.groups {
		if g.part == part {
			return g.raft.Group(part)
		}
	}
	return nil
}
