package minimize

import (
	"distsim/faults"
	"distsim/sim"
)

type kind uint8

const (
	deliver kind = iota
	timer
	syncEnd
	crash
	boot
	inject // a fault that no other step expresses, such as one of a clock
	heal

	// Only candidates have these.
	anyStep
	healthy // nth steps without faults
)

// A step is an entry of a schedule.
type step struct {
	kind  kind
	model sim.CrashModel

	again bool // the message may have been delivered before
	late  bool // the timer waits for its place in the list, even if it is due earlier
	ahead bool // the step precedes the messages that its node has sent to itself
	hold  bool // the node's syncs stay unfinished afterwards
	awake bool // the node is not paused afterwards
	quits bool // the client begins no further operation

	node, from sim.NodeID
	id         int32 // its index in the schedule that has run; none for a new step
	source     int32 // the id of the step that sent the message, armed the timer or injected the fault
	nth        int32 // among like messages of the source; for a crash within the step before, the effect that it precedes

	// These say how it has run.
	changes  uint64 // a set of the bits of the fields that it has changed, when that was last looked at
	previous int32  // the id of its node's step before it
	overtook int32  // the id of a step whose overdue timer it has preceded
	debt     int32  // of the run until then

	typ   uint64
	sent  uint64 // a set of the bits of the messages that it has sent
	lost  uint64 // likewise, of those that chance has lost
	at    sim.Time
	key   any // of the timer, or the *fault
	draws []draw
}

const none = -1

// A fault is what a step injects.
type fault struct {
	faults.Fault
	forever bool // it had no end in the failing plan
	lasting bool // the model does not bound its length
	stops   bool // its nodes count as down
}

// bit stands for the messages of a type to a node, or for its timers of a type.
func bit(typ uint64, to sim.NodeID) uint64 { return 1 << ((typ + uint64(place(to))*7) % 64) }

// place numbers servers and clients in turn.
func place(id sim.NodeID) int {
	if id.IsClient() {
		return 2*id.Ordinal() + 1
	}
	return 2 * id.Ordinal()
}

// The search lowers the sum of these costs.
const (
	stepCost      = 10
	crashCost     = 2 * stepCost
	faultCost     = 12
	duplicateCost = 5
	pauseCost     = 2
	syncCost      = 3 // of one that ends late
	holdCost      = 1
	recordCost    = 3 // of a record between the schedule and the violation
)
