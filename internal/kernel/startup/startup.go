// Package startup lets the runner hold back the clients and faults of a world while its servers are set up,
// without adding names to packages sim and faults.
package startup

import (
	"fmt"
	"time"

	"distsim/internal/doubt"
	"distsim/internal/semantics"
)

// LeastAge is the shortest that a seed has. It outlasts a timer of a minute.
const LeastAge = 65 * time.Second

// Aged says whether a plan has an age.
type Aged bool

// A State is how far a world has started.
type State struct {
	Settings

	Holding   bool   // the clients of the workload do not boot, and faults are not scheduled
	Client    uint32 // the sim.NodeID of the setup client; 0: there is none
	Probe     uint32 // the sim.NodeID of the probe, or 0; a world's build function sets it
	ProbeName string // "": probe
	Fatal     string // the reason that the setup client gave when it last ended itself

	// A world's build function sets these, since only it knows a size that was drawn.
	MoreHealthy  int    // servers that the liveness phase adds to its last group; may be negative
	StallHint    string // ends the detail of a liveness violation, if the run has a drawn input
	Participants int    // of a two-phase commit

	// Package protocoltest sets these. An audit of its handlers that has a method SetWorld(*sim.World) gets the world.
	Protocol bool          // the clients are its handlers, which depend on the rules
	Patience time.Duration // for how much longer than the recovery phase they may ask a service that has stalled

	// LiveBound is the time in which the test promises an answer once the faults have stopped; 0: it promises none.
	LiveBound time.Duration

	// Elects says that the servers elect a leader, whatever their views and traffic show. A world's build function sets it.
	Elects bool

	// NoPowerLoss keeps the liveness phase from crashing servers, under the rule LivenessWithinModel.
	NoPowerLoss bool

	// AskedBuggify says that a node has called Env.Buggify while that could return true.
	AskedBuggify bool

	// If MaxDown is set, TooManyDown is the first fault that has exceeded it by the rule of package down.
	MaxDown     int
	TooManyDown error

	// Broken is the first promise of the fault model that the run has broken because it lacks a later rule.
	Broken error

	// Kit says that the clients are those of package protocoltest, handlers or guests.
	Kit bool

	// Optional names the operations of those clients that a service need not offer, by their kind in the history.
	Optional map[string]string

	// Restarts are the records at which servers were restarted.
	Restarts []uint64

	// Idle names the invariants that have had nothing to judge so far.
	Idle []string

	// Waits are those of the invariants with a time bound.
	Waits []Wait

	// Servers is the size of a kit's cluster in this run; 0: the first that it lists, or its default.
	Servers int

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

	// Held are the servers that do not boot before StartServer.
	Held []uint32

	Commands Commands // a world's build function sets them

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

	// Schedule schedules the faults that were installed while Holding was set. It moves them by a delay, and
	// none begins before now.
	Schedule func(delay time.Duration)
}

// A Wait lets a run go on while an invariant may still be violated by what does not happen.
type Wait struct {
	Bound time.Duration

	// Look checks the invariant now, and reports a violation to the world. It returns whether the invariant is still waiting.
	Look func() (waits bool)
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

// NoteBroken sets Broken, unless it is set.
func (s *State) NoteBroken(lacking semantics.Rule, what string) {
	if s.Broken == nil {
		s.Broken = fmt.Errorf("%s, because the plan's semantics are older than %d. Write \"semantics: %[2]d\" into it, or delete it and search again", what, lacking.Since())
	}
}
