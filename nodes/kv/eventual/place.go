package eventual

import (
	"cmp"
	"slices"

	"distsim/nodes/wal/record"
	"distsim/sim"
)

// preference ranks all servers for a key, the same on every machine (rendezvous hashing,
// Thaler and Ravishankar 1998): the first N are its homes, the others may stand in for them.
func preference(key string, servers []sim.NodeID) []sim.NodeID {
	weight := make(map[sim.NodeID]uint64, len(servers))
	for _, id := range servers {
		weight[id] = hash(record.AppendInt(record.AppendText(nil, key), id.Ordinal()))
	}
	ranked := slices.Clone(servers)
	slices.SortFunc(ranked, func(a, b sim.NodeID) int { return cmp.Or(cmp.Compare(weight[b], weight[a]), cmp.Compare(a, b)) })
	return ranked
}
