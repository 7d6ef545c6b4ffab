package kv

import (
	"cmp"
	"iter"
	"slices"

	"distsim/nodes/raft"
	"distsim/nodes/raft/invariant"
	"distsim/sim"
	"distsim/sim/history"
)

// Applied proposes in which order the operations of a history took effect: that in which the server
// that got furthest applied them. It is for checker.Spec.Propose, which verifies it. Gets that did
// not go through the log are left out, and so is what the log has compacted.
func Applied(w *sim.World) func([]history.Op) []int {
	return InOrder(func() iter.Seq[[]byte] { return furthest(w) })
}

// InOrder is Applied for other servers: commands are those that the one that got furthest has
// applied, in order. Entries that are no command of this package are skipped.
func InOrder(commands func() iter.Seq[[]byte]) func([]history.Op) []int {
	var place map[asked]int
	return func(part []history.Op) []int {
		if place == nil {
			place = places(commands())
		}
		var order []int
		for i := range part {
			if place[asked{part[i].Process, part[i].ID.N}] > 0 {
				order = append(order, i)
			}
		}
		slices.SortFunc(order, func(a, b int) int {
			return cmp.Compare(place[asked{part[a].Process, part[a].ID.N}], place[asked{part[b].Process, part[b].ID.N}])
		})
		return order
	}
}

// asked is an operation as a session numbers it.
type asked struct{ process, n int }

// places are the positions at which operations were applied first, from 1.
func places(commands iter.Seq[[]byte]) map[asked]int {
	place, i := map[asked]int{}, 0
	for encoded := range commands {
		i++
		var c command
		err := c.decode(encoded)
		if id := (asked{c.process, c.n}); err == nil && place[id] == 0 {
			place[id] = i
		}
	}
	return place
}

// furthest are the commands that the server which got furthest has applied.
func furthest(w *sim.World) iter.Seq[[]byte] {
	var node *raft.Observed
	var state invariant.State
	first, applied := uint64(1), uint64(0)
	for _, id := range w.Servers() {
		s, ok := w.Node(id).(*Server)
		if !ok || s.raft == nil {
			continue
		}
		o := (*raft.Observed)(s.raft)
		if o.Observe(&state); state.Applied > applied {
			node, first, applied = o, state.Compacted+1, state.Applied
		}
	}
	return func(yield func([]byte) bool) {
		for i := first; i <= applied; i++ {
			if _, encoded := node.Entry(i); !yield(encoded) {
				return
			}
		}
	}
}
