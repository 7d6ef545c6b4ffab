// Package settings has the private settings of a run, and the facts that a test, its kit, the planners and the runner
// tell each other about it. The kernel reads none of them.
package settings

import (
	"time"

	"distsim/internal/doubt"
	"distsim/sim"
)

// Of returns the facts of a world, for code that users hand only a world. They are zero until the runner sets them.
func Of(w *sim.World) *Facts {
	state := w.Internals().State()
	if state.Above == nil {
		state.Above = &Facts{}
	}
	return state.Above.(*Facts)
}

// Facts are what the layers above the kernel know about one run.
type Facts struct {
	Settings

	ProbeName string // "": probe

	// A world's build function sets these, since only it knows a size that was drawn.
	MoreHealthy  int    // servers that the liveness phase adds to its last group; may be negative
	StallHint    string // ends the detail of a liveness violation, if the run has a drawn input
	Participants int    // of a two-phase commit

	// Package protocoltest sets these. An audit of its handlers that has a method SetWorld(*sim.World) gets the world.
	Protocol bool          // the clients are its handlers, which depend on the rules
	Patience time.Duration // for how much longer than the recovery phase they may ask a service that has stalled

	// Optional names the operations of a kit's clients that a service need not offer, by their kind in the history.
	Optional map[string]string

	// Servers is the size of a kit's cluster in this run; 0: the first that it lists, or its default.
	Servers int

	// LiveBound is the time in which the test promises an answer once the faults have stopped; 0: it promises none.
	LiveBound time.Duration

	// Elects says that the servers elect a leader, whatever their views and traffic show. A world's build function sets it.
	Elects bool

	// NoPowerLoss keeps the liveness phase from crashing servers, under the rule LivenessWithinModel.
	NoPowerLoss bool

	// WatchesStalls says that a test kit checks `serves-clients`. A world's build function sets it.
	WatchesStalls bool

	// If MaxDown is set, TooManyDown is the first fault that has exceeded it by the rule of package down.
	MaxDown     int
	TooManyDown error

	// Unchecked lists the properties that the world cannot check and the settings that cannot apply, each with its reason.
	Unchecked []string

	// Doubts are those that the builder of the world or a kit has about this run.
	Doubts doubt.List

	// RecipeName names the recipe that the fault planner follows. It is "" if the faults are listed, or the world has no themes.
	RecipeName string

	// BeforeFault, if set, is called just before each fault is injected.
	BeforeFault func()

	// Injected, if set, gets the faults.Entry of each fault of the plan, with its targets, just before its record.
	Injected func(entry any)

	// Order is what must start in turn before the clients. A world's build function sets it.
	Order []Service

	// Scheduler starts the test commands, or is nil if there are none. A world's build function sets it.
	Scheduler Scheduler

	// Calm says that a test command has asked for the end of the faults, without the rule SuspendFaults.
	Calm bool

	// Suspend heals all faults, and lets none begin for some time. It must be called between steps.
	Suspend func(time.Duration)

	// Stops says, by node, how services are stopped. A world's build function sets it.
	Stops map[uint32]Stop

	// Movable lists the servers whose new containers get new addresses. With NoMoves, the fault matrix does not try that unasked.
	// A world's build function sets both.
	Movable []uint32
	NoMoves bool

	// TriesFaults says that a baseline run has begun to disturb the servers, in order to measure them.
	TriesFaults bool

	Sites any // the *sites.Watch of the world; nil: no fault has needed one

	// Supervised is the part of WholeBudget that nodes have used by exiting during the fault phase.
	Supervised int

	// Schedule schedules the faults that were installed while the world held its clients. It moves them by a delay, and
	// none begins before now.
	Schedule func(delay time.Duration)
}

// A Kit is what package protocoltest tells package simtest about a test.
type Kit struct {
	Sizes   []int // the numbers of servers that the seeds choose from; may be nil
	Default int   // that of a plan which names none
	Least   int   // that the adapter supports
	Fixed   bool  // the adapter sets that one, so that no other can run

	NotTested string // a line on other sizes; may be ""
}

// A Stop is how Docker stops a container: it sends a signal, and kills the process only when the grace period is over.
type Stop struct {
	Signal int
	Name   string // of the signal
	Grace  time.Duration
}
