package kit

import (
	"distsim/nodes/kv"
	"distsim/sim"
)

// Servers are n servers from n(first) on.
func Servers(first, n int) []sim.NodeID {
	ids := make([]sim.NodeID, n)
	for i := range ids {
		ids[i] = sim.Server(first + i)
	}
	return ids
}

// Clients are the first n of them.
func Clients(n int) []sim.NodeID {
	ids := make([]sim.NodeID, n)
	for i := range ids {
		ids[i] = sim.Client(i + 1)
	}
	return ids
}

// LockServers keep the locks; the resource is the server after them.
const LockServers = 3

func Leads(w *sim.World, node sim.NodeID) bool {
	s, ok := w.Node(node).(*kv.Server)
	return ok && s.Raft() != nil && s.Raft().Leads()
}
