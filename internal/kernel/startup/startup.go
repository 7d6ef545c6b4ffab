// Package startup lets the runner hold back the clients and faults of a world while its servers are set up,
// without adding names to packages sim and faults.
package startup

import (
	"fmt"
	"reflect" //simlint:allow reflect the type of a message is only a key of a map
	"time"

	"distsim/internal/semantics"
)

// A Gap is the time since an operation has last succeeded, or a fault has begun or ended. Its times are sim.Times.
type Gap struct {
	From  int64
	Begun bool                // false: it is the start of the run
	Least int64               // Watch is not called for a shorter one
	Watch func(served uint32) // is called just before a gap ends, with the sim.NodeID of the client that has succeeded, or 0; may be nil

	Server   uint32           // the sim.NodeID of the server whose message has led to the latest success, or 0
	Failed   map[uint32]int   // by sim.NodeID: a client's latest failed operation since its last success, as an index of the history
	Searches map[int]Sendings // by such an index: what the client has sent to servers between that operation and its next one
	Routines map[Routine]bool // the messages that are no part of a search
	Silence  int64            // a client that sends nothing for longer has ended its search; 0: no limit
}

// A Routine is a type of message that a client sends between operations even after a success.
type Routine struct {
	Client uint32
	Type   reflect.Type
}

// Sendings are the times of the first and the last of some messages.
type Sendings struct{ First, Last int64 }

// A State is how far a world has started. It has only what package sim itself reads or writes.
type State struct {
	Rules semantics.Rules // of the plan; the runner sets them

	Gap Gap

	NoTexts bool // records do not have the texts of messages; the runner sets it

	Holding bool   // the clients of the workload do not boot, and faults are not scheduled
	Client  uint32 // the sim.NodeID of the setup client; 0: there is none
	Probe   uint32 // the sim.NodeID of the probe, or 0; a world's build function sets it
	Fatal   string // the reason that the setup client gave when it last ended itself

	// Held are the servers that do not boot before StartServer.
	Held []uint32

	Commands Commands // a world's build function sets them

	// Kit says that the clients are those of package protocoltest, handlers or guests.
	Kit bool

	// AskedBuggify says that a node has called Env.Buggify while that could return true.
	AskedBuggify bool

	// Broken is the first promise of the fault model that the run has broken because it lacks a later rule.
	Broken error

	// Restarts are the records at which servers were restarted.
	Restarts []uint64

	// Builds has the name of each call of World.AddBuild, and StartedBuilds that of each boot of a machine with several.
	Builds, StartedBuilds []string

	// Idle names the invariants that have had nothing to judge so far.
	Idle []string

	// Waits are those of the invariants with a time bound.
	Waits []Wait

	// Above belongs to package settings. The kernel never looks into it.
	Above any
}

// A Wait lets a run go on while an invariant may still be violated by what does not happen.
type Wait struct {
	Bound time.Duration

	// Look checks the invariant now, and reports a violation to the world. It returns whether the invariant is still waiting.
	Look func() (waits bool)
}

// NoteBroken sets Broken, unless it is set.
func (s *State) NoteBroken(lacking semantics.Rule, what string) {
	if s.Broken == nil {
		s.Broken = fmt.Errorf("%s, because the plan's semantics are older than %d. Write \"semantics: %[2]d\" into it, or delete it and search again", what, lacking.Since())
	}
}
