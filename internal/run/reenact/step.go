package reenact

import (
	"distsim/faults"
	"distsim/sim"
)

type kind uint8

// The kinds of steps.
const (
	Deliver kind = iota
	Timer
	SyncEnd
	Crash
	Boot
	Inject // a fault that no other step expresses, such as one of a clock
	Heal

	// Only candidates have these.
	AnyStep
	Healthy // Nth steps without faults
)

// A Step is an entry of a schedule.
type Step struct {
	Kind  kind
	Model sim.CrashModel

	Again bool // the message may have been delivered before
	Late  bool // the timer waits for its place in the list, even if it is due earlier
	Ahead bool // the step precedes the messages that its node has sent to itself
	Hold  bool // the node's syncs stay unfinished afterwards
	Awake bool // the node is not paused afterwards
	Quits bool // the client begins no further operation

	Node, From sim.NodeID
	ID         int32 // its index in the schedule that has run; None for a new step
	Source     int32 // the id of the step that sent the message, armed the timer or injected the fault
	Nth        int32 // among like messages of the source; for a crash within the step before, the effect that it precedes

	// These say how it has run.
	Changes  uint64 // a set of the bits of the fields that it has changed, when that was last looked at
	previous int32  // the id of its node's step before it
	Overtook int32  // the id of a step whose overdue timer it has preceded
	Debt     int32  // of the run until then

	Type  uint64
	Sent  uint64 // a set of the bits of the messages that it has sent
	lost  uint64 // likewise, of those that chance has lost
	At    sim.Time
	Key   any // of the timer, or the *Fault
	Draws []draw
}

// None stands for no step.
const None = -1

// A Fault is what a step injects.
type Fault struct {
	faults.Fault
	forever bool // it had no end in the failing plan
	lasting bool // the model does not bound its length
	stops   bool // its nodes count as down
}

// Bit stands for the messages of a type to a node, or for its timers of a type.
func Bit(typ uint64, to sim.NodeID) uint64 { return 1 << ((typ + uint64(Place(to))*7) % 64) }

// Place numbers servers and clients in turn.
func Place(id sim.NodeID) int {
	if id.IsClient() {
		return 2*id.Ordinal() + 1
	}
	return 2 * id.Ordinal()
}

// The search lowers the sum of these costs.
const (
	StepCost      = 10
	CrashCost     = 2 * StepCost
	FaultCost     = 12
	duplicateCost = 5
	pauseCost     = 2
	syncCost      = 3 // of one that ends late
	holdCost      = 1
	recordCost    = 3 // of a record between the schedule and the violation
)
