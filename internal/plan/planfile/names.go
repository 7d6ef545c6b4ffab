package planfile

import (
	"maps"
	"slices"
	"strings"

	"distsim/sim"
)

// nodeCalled is the node with a number or a name, or 0.
func (d *decoder) nodeCalled(word string) sim.NodeID {
	if id, err := sim.ParseNodeID(word); err == nil {
		return id
	}
	for _, id := range d.namedNodes() {
		if d.named[id] == word {
			return id
		}
	}
	return 0
}

// namedNodes lists the servers and clients that have names. It asks for those once.
func (d *decoder) namedNodes() []sim.NodeID {
	if d.names != nil {
		d.named, d.names = d.names(), nil
	}
	return slices.Sorted(maps.Keys(d.named))
}

// orNames continues an error about a node with the names that there are.
func (d *decoder) orNames() string {
	var all []string
	for _, id := range d.namedNodes() {
		all = append(all, d.named[id])
	}
	if all == nil {
		return ""
	}
	return "; the named nodes are " + strings.Join(all, ", ")
}
