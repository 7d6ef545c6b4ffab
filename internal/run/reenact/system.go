package reenact

import (
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history"
)

// A System runs a plan. Its first run decides which failure counts.
type System func(*faults.Plan, *How) Verdict

// How says in which way a plan runs. All functions may be nil.
type How struct {
	Chooser  func(ofPlan sim.Chooser) sim.Chooser
	Observer sim.Observer

	// Begin and Direct are called when the fault phase begins. The run ends unless Direct returns true.
	Begin  func(Stage)
	Direct func(Stage) bool

	EndsEarly bool // the phases that the property does not need are left out
	Patience  int  // if positive, progress is awaited only for so many times the length of a fault
	Unjudged  bool // no checker is asked; Direct may set it
}

// A Stage is a run at the start of its fault phase.
type Stage struct {
	World  *sim.World
	Faults *faults.Installed
	Model  *faults.Model
	Net    sim.NetConfig // also in a calm run, as the system has it
	Disk   sim.DiskConfig
	Plan   *faults.Plan // Direct may set the length of the fault phase
}

// A Verdict is how a run has ended.
type Verdict struct {
	Fails   bool         // as the first run did, and within the fault model
	Record  uint64       // the last that the violation needs
	Ops     []history.Op // that it names
	Stalled bool
	OfEnd   bool // the violation is about the state that the run ends in
	Work    uint64
}
