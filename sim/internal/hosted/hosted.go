// Package hosted is what the kernel offers, beyond sim.Env, to nodes that run a program in another process.
package hosted

import "time"

// A Node receives its Kernel before it boots.
type Node interface{ Host(Kernel) }

// Kernel belongs to one incarnation, like its Env, and does nothing once that is over.
type Kernel interface {
	// Digest adds a value to the trace hash.
	Digest(x uint64)

	// Fail stops the run with a violation by this node.
	Fail(property, detail, stack string)

	// RestartAfter starts the node again if it ends itself in this step.
	RestartAfter(d time.Duration)

	// InvokedBy attributes the latest operation to a process of the history, and returns its number.
	// 0 stands for a new one. So a client can have concurrent operations.
	InvokedBy(process int) int

	Network
	Disk
	Stalls
	Accounts
}
