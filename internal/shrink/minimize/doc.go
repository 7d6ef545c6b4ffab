// Package minimize finds a run of few steps with the same failure as a long one, and writes it as an ordinary plan.
//
// It records the failing run as a schedule: a list of steps, each with its own draws and with the step that sent its
// message. A player runs changed schedules in place of the scheduler. It skips the steps that cannot happen, and what
// it has really run becomes the next schedule.
//
// Some events cannot be left out: a timer fires unless its node is paused, and a fault must end in time. These are the
// obligations of a run. If all are met, a removed message soon makes some timer fire, and a search gets stuck. So the search
// first ignores them, and counts each that it misses as a debt. It then raises the price of debts until none is left.
// Many go away if the steps get other times; see retime.go.
//
// A schedule without debts compiles to overrides, pauses, crashes and quotas. Only a plan that fails under the ordinary
// scheduler, within the fault model, is a result. So a mistake of the player can make a result longer, but not wrong.
//
// The model bounds what may happen, but not how likely it is. So no move picks a random value (draws.go), and a run with a
// streak of like outcomes does not count (luck.go).
//
// The player also runs random schedules, to find failures in the first place; see [Walker].
package minimize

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
