package host

import (
	"distsim/sim"
	"distsim/sim/guest/internal/network"
	"distsim/sim/guest/internal/system/wire"
)

// A service may have a fixed address. Only programs see that: the network knows each node by the address of its id.

// toProgram replaces the address of a node by its fixed one.
func (n *node) toProgram(a wire.Addr) wire.Addr {
	for _, fixed := range n.settings.Addresses {
		if a.IP() == network.Address(sim.NodeID(fixed.Node)).IP() {
			return a.WithIP(fixed.IP)
		}
	}
	return a
}

// fromProgram is the inverse.
func (n *node) fromProgram(a wire.Addr) wire.Addr {
	for _, fixed := range n.settings.Addresses {
		if a.IP() == fixed.IP {
			return a.WithIP(network.Address(sim.NodeID(fixed.Node)).IP())
		}
	}
	return a
}
