package shard

import (
	"distsim/internal/hunt/engine"
	"distsim/nodes/shard"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// movesEnd states that in the end every shard has arrived and is dropped by its old owner, and that every
// transaction has ended. The groups hold their elections at the same time.
func movesEnd(b *engine.Build) {
	replicas := min(b.Values.Int("replicas"), b.Values.Int("nodes"))
	kit.ComesToRest(b, kit.RestAfterElections(replicas)+kit.RestWithin, func(w *sim.World, id sim.NodeID) string {
		if s, up := w.Node(id).(*shard.Server); up {
			return s.Unfinished()
		}
		return ""
	})
}
