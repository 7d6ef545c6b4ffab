// Package hosted is what the kernel offers, beyond sim.Env, to nodes that run a program in another process.
package hosted

import (
	"time"

	"distsim/internal/evidence"
	"distsim/internal/guests"
)

// A Node receives its Kernel before it boots.
type Node interface{ Host(Kernel) }

// Kernel belongs to one incarnation, like its Env, and does nothing once that is over.
type Kernel interface {
	// Digest adds a value to the trace hash.
	Digest(x uint64)

	// Fail stops the run with a violation by this node.
	Fail(property, detail, stack string, facts evidence.Evidence)

	// Abort stops the run with an error of the real machine, which is no verdict.
	Abort(why string)

	// Machine is what faults and test drivers know of the node; never nil.
	Machine() *guests.Machine

	// Now is the true virtual time, which the program must not see.
	Now() time.Duration

	// IsSetup reports whether the node is the setup client, which the runner starts again if it fails.
	IsSetup() bool

	// IsProbe reports whether the node is the probe, whose whole run is one operation, and whose failure is none of the run.
	IsProbe() bool

	// HasKit reports whether the clients are those of package protocoltest.
	HasKit() bool

	// Retire counts a client as done, although its process goes on.
	Retire()

	// SettingUp reports whether the run is in its setup phase.
	SettingUp() bool

	// Interrupt fires a timer of the node at once. It is no effect of a step, and can be called outside one.
	Interrupt(key any)

	// Frozen records that a fault stops the node's process, or lets it go on. The node still gets its messages and timers.
	Frozen(bool)

	// RestartAfter starts the node again if it ends itself in this step.
	RestartAfter(d time.Duration)

	// InvokedBy attributes the latest operation to a process of the history, and returns its number.
	// 0 stands for a new one. So a client can have concurrent operations.
	InvokedBy(process int) int

	// Delayed tells the history that a fault delays a goroutine or a thread of the node from now on.
	Delayed(d time.Duration)

	Network
	Disk
	Logs
	Accounts
}
