// Package rounds is what a test or scenario of handlers tells the fault planner for its search for bugs of consensus.
// The planner is in package faults. It plays rounds: scenes that omit single types of messages on single links.
package rounds

import (
	"distsim/internal/plan/schedule"
	"distsim/sim"
	"distsim/sim/history"
)

// Options are the ingredients that a test allows. The zero Options allow none.
type Options struct {
	Table schedule.Handlers // if set, it chooses the planner of each seed

	Events   int  // of a run without faults, from which those of a short run follow; 0: all runs are long
	Omission bool // messages may be lost by their type, which allows the fault filter
	Lasting  bool // such a filter may outlast the model's longest fault

	Peers bool // the servers talk to each other; otherwise no seed has rounds

	// Essential lists the types of messages between them without which operations stop succeeding; nil: there are none.
	// Its first call may run the system.
	Essential func() []string
}

// share is the percentage of seeds that have rounds, without the table.
const share = 40

// Has reports whether a seed has rounds. Seed 0 stands for all seeds, and has none.
func (o Options) Has(seed uint64) bool {
	if o.Table.Applies {
		return o.Table.Row(seed).Planner == schedule.Rounds
	}
	return o.Peers && seed != 0 && sim.Draw(seed, sim.Identity{Subject: sim.OfPlanner, Name: "rounds", K: 1})%100 < share
}

// Omits reports whether a seed needs to know the essential types.
func (o Options) Omits(seed uint64) bool { return o.Has(seed) || o.Table.Row(seed).Schedules != "" }

// IsCostlyToCheck reports whether so many operations have an unknown outcome that dense faults should end. Each further
// one can double the work of a checker.
func IsCostlyToCheck(w *sim.World) bool {
	const most = 12
	h, unknown := w.PeekHistory(), 0
	for i := range h {
		if h[i].Outcome == history.Unknown {
			unknown++
		}
	}
	return unknown >= most && unknown >= most+len(w.Clients()) // each client may have one that is still open
}
