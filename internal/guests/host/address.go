package host

import (
	"slices"

	"distsim/internal/guests/container"
	"distsim/internal/guests/network"
	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
	"distsim/sim"
)

// A service may have a fixed address, or a new one with each container. Only programs see those: the network knows
// each node by the address of its id.

// A Compose project has at most projectNodes servers, which have the first addresses of 10.0.0.0/24. New containers
// take theirs from the further blocks of that size in turn.
const projectNodes, furtherBlocks = 32, 6

// nowhere is an address that no node has.
const nowhere = 10<<24 | 255

// move gives a new container another address.
func (n *node) move() {
	n.machine.Moving = false
	isFixed := slices.ContainsFunc(n.settings.Addresses, func(a container.Address) bool { return a.Node == n.machine.ID })
	if n.settings.Names != nil && !isFixed && n.rules().Has(semantics.NewAddresses) {
		n.machine.Moves++
	}
}

// movedServer finds the server that an address of any block belongs to, and its present address. It returns 0 unless that server has moved.
func (n *node) movedServer(a wire.Addr) (id sim.NodeID, present uint32) {
	index := a.IP() - network.Address(sim.Server(1)).IP()
	if n.settings.Names == nil || index >= projectNodes*(1+furtherBlocks) {
		return 0, 0
	}
	id = sim.Server(int(index%projectNodes) + 1)
	m, _ := n.kernel.Peer(uint32(id))
	if m == nil || m.Moves == 0 {
		return 0, 0
	}
	block := 1 + (m.Moves-1)%furtherBlocks
	return id, network.Address(id).IP() + uint32(block*projectNodes)
}

// toProgram replaces the address of a node by the one that programs see.
func (n *node) toProgram(a wire.Addr) wire.Addr {
	for _, fixed := range n.settings.Addresses {
		if a.IP() == network.Address(sim.NodeID(fixed.Node)).IP() {
			return a.WithIP(fixed.IP)
		}
	}
	if id, present := n.movedServer(a); id != 0 {
		return a.WithIP(present)
	}
	return a
}

// fromProgram is the inverse. The address of an earlier container leads nowhere.
func (n *node) fromProgram(a wire.Addr) wire.Addr {
	for _, fixed := range n.settings.Addresses {
		if a.IP() == fixed.IP {
			return a.WithIP(network.Address(sim.NodeID(fixed.Node)).IP())
		}
	}
	switch id, present := n.movedServer(a); {
	case id == 0:
		return a
	case a.IP() == present:
		return a.WithIP(network.Address(id).IP())
	default:
		n.noteStaleAddress(id, a.IP(), present)
		return a.WithIP(nowhere)
	}
}

// noteCall keeps the StaleCallers of the server that a program connects or sends a datagram to.
func (n *node) noteCall(to wire.Addr) {
	id, present := n.movedServer(to)
	if id == 0 {
		return
	}
	moved, _ := n.kernel.Peer(uint32(id))
	switch i := slices.Index(moved.StaleCallers, n.machine.ID); {
	case i < 0 && to.IP() != present:
		moved.StaleCallers = append(moved.StaleCallers, n.machine.ID)
	case i >= 0 && to.IP() == present:
		moved.StaleCallers = slices.Delete(moved.StaleCallers, i, i+1)
	}
}
