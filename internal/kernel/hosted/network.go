package hosted

import (
	"time"

	"distsim/internal/guests"
)

// Network is the part of Kernel about the network. Nodes are the values of sim.NodeID.
type Network interface {
	// Exists reports whether the world has a node.
	Exists(node uint32) bool

	// Name is a node's host name: that of a named server, or else such as n2.
	Name(node uint32) string

	// Peer returns the machine of another guest, and whether its process is up. The machine is nil if there is no such guest.
	Peer(node uint32) (m *guests.Machine, up bool)

	// Recorded reports whether the trace keeps its records, and so the summaries of messages.
	Recorded() bool

	// Outlive registers the part of the node that belongs to its operating system. It takes over if the
	// process ends on a machine that stays up: by Env.Fatal, World.Terminate or a crash that keeps all writes.
	Outlive(Survivor)
}

// An Aside is a field of a message that only serves its summary. No hash includes it, so it may be nil unless the run is recorded.
type Aside func() any

// A Survivor stands in for a node from the end of its process until its next boot.
type Survivor interface {
	// TakeOver is called when the process has ended, which may be in the middle of a step.
	TakeOver(Machine)

	// Receive is given the messages that reach the machine.
	Receive(from uint32, message any)
}

// A Machine is what a Survivor has in place of an Env.
type Machine interface {
	// Send is subject to every fault of the network.
	Send(to uint32, message any)

	// After calls f after d, unless the node has booted by then.
	After(d time.Duration, f func())
}
