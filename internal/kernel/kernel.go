// Package kernel has the methods of a sim.World that only distsim's own packages may call.
package kernel

import (
	"distsim/internal/guests"
	"distsim/internal/kernel/startup"
	"distsim/internal/traits"
	"distsim/sim/history"
)

// LongExchange is the number of messages from which an exchange is long. In an exchange, the step that receives a message sends the next one back.
const LongExchange = 100

// World is what sim.World.Internals returns. Node is sim.Node, and an id is a sim.NodeID.
type World[Node any] interface {
	traits.Kind // of the nodes that Guests lists, and of the others

	// Guests lists the machines that run guests. The caller must not change the slice.
	// A guest whose build function is wrapped in another function is listed only once it has booted.
	Guests() []*guests.Machine

	// Guest returns one of them, or nil.
	Guest(id uint32) *guests.Machine

	// Draws lists the kinds of random values that handlers and Procs have drawn, sorted.
	Draws() []string

	// Random fills b with draws of the node whose step or constructor is running. It reports false if there is none, or if that is a guest.
	Random(b []byte) bool

	// Intercept puts a rule in force, right after the record of its fault.
	// Once end is called, the rule takes no connection, and what it has held arrives.
	Intercept(guests.ConnectionRule) (end func())

	// Decode has the guests that boot from now on decode their payloads. It reports false if the run keeps no guests.Account.
	Decode() bool

	// FullSummary is sim.Summary with the fields that the tag sim:"-" hides.
	FullSummary(message any) string

	// State is how far the world has started.
	State() *startup.State

	// RunSetup boots the setup client, which the first call adds.
	RunSetup(build func() Node)

	// Rerun boots a client anew, with the files that it has written. It kills one that is still running.
	Rerun(id uint32)

	// StartServer boots one of State.Held.
	StartServer(id uint32)

	// Name has reports show a server or a client by a name, which need not be a host name.
	Name(id uint32, name string)

	// DropInvariants removes those that have been added so far.
	DropInvariants()

	// Constructor is the variable with the function that builds a node at its next boot.
	Constructor(id uint32) *func() Node

	// Expire makes a timer due now. The index is that in sim.World.Timers.
	Expire(id uint32, timer int)

	// Route sets what sim.Env.Via returns during an operation of a client.
	Route(client uint32, operation int, server uint32)

	// Pending counts the events of nodes that are queued, such as messages in flight and timers. Scheduled faults do not count.
	Pending() int

	// LongExchanges visits the undelivered messages that continue a long exchange and were sent after a record, in no
	// particular order. The name is an index of the trace's.
	LongExchanges(after uint64, visit func(from, to uint32, name int32))

	// StopAfter stops the world after so many events, even if the last is no step of a node.
	StopAfter(event uint64)

	// ShowHistory has sim.World.History return another history, until it is called with nil. The run must be over.
	ShowHistory(func() []history.Op)

	// FaultsChanged is when a fault has last begun or ended, as a sim.Time. It is in the future while an override delays a message.
	FaultsChanged() int64

	// Condition is that of a node, and Link that of the way from one to another.
	Condition(id uint32) Condition
	Link(from, to uint32) Condition

	// LastMissed is when a message from or to a node was last lost, or due after a delay. It is a sim.Time.
	LastMissed(id uint32) int64

	// SyncDisks makes durable what the servers have written.
	SyncDisks()

	// SwapSeeds has a world that draws from the seed a draw from b. The effect of a Reseed stays.
	SwapSeeds(a, b uint64)

	// StartClients clears State.Holding, and boots the clients that were held.
	StartClients()

	// Monitor sets the monitor of the run.
	Monitor(Monitor[Node])

	// Observe sets a sim.Observer of steps and sends, unless the run has one. It does not see every record.
	Observe(observer any)

	// Waiting says what a Proc waits for: the number of its call, or 0, and whether it sleeps. Other nodes do neither.
	Waiting(Node) (call uint64, sleeps bool)

	// Direct takes the run from the scheduler. With unasked, the world's Chooser need not be asked about messages.
	Direct(unasked bool) Director

	// TypeHash is the hash of one of the trace's names. Unlike the index, it is the same in all runs.
	TypeHash(name int32) uint64
}

// A Condition is what the faults in force make of a node or a link.
type Condition uint8

// The conditions. A client that has exited is healthy.
const (
	Healthy  Condition = iota
	Out                // down, paused or cut
	Impaired           // under any other fault, except those of clocks
)

// A Monitor looks for mistakes in the code of nodes.
type Monitor[Node any] interface {
	// Boot gets a node, or the function of a Proc, before its first step. Build has made it, and is nil for a part.
	// If Boot returns true, Enter is called for the node's Env.
	Boot(id uint32, node any, build func() Node) bool

	// Enter is called before an Env changes the world, on the goroutine that uses the Env.
	Enter()

	// Nest is called on the goroutine of a Proc, before it starts another Proc.
	Nest()

	// Worked is called within steps: every 1,024 records, every 65,536 effects, and before a large write.
	// The amount is that number; such a write counts as 1,024. It is 0 when many held sends need more memory.
	Worked(amount int)
}
