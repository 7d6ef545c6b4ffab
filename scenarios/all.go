// Package scenarios is the catalog that simctl runs, and the API for scenarios of your own.
//
// A [Scenario] is a named system with parameters: a world, a workload, a fault model, and the properties
// that are checked. For each property it declares whether it holds, always fails or fails on some
// seeds; a run that turns out otherwise is a failure.
//
// The types here are aliases of those in package [distsim/scenarios/engine], which documents their
// fields and methods:
//
//	go doc distsim/scenarios/engine.Scenario
//
// The methods of engine.Build add what depends on a run's nodes: JudgeBy a checker that needs their state, PrepareBy
// the history that it checks, ComesToRest the work that must end, and Probes coverage probes. To run the system of
// a go test as a scenario, see package distsim/sim/run/remote.
//
// The built-in scenarios are in one folder for each family under scenarios/internal.
package scenarios

import (
	"slices"

	"distsim/scenarios/internal/commit"
	"distsim/scenarios/internal/consistency"
	"distsim/scenarios/internal/events"
	"distsim/scenarios/internal/ids"
	"distsim/scenarios/internal/isolation"
	"distsim/scenarios/internal/lock"
	"distsim/scenarios/internal/raft"
	"distsim/scenarios/internal/shard"
	"distsim/sim"
	"distsim/sim/history"
)

// All lists the scenarios, each family with the broken one before its fix.
func All() []*Scenario {
	return slices.Concat(raft.All(), consistency.All(), shard.Stores(), events.All(), shard.Workloads(), commit.All(), isolation.All(), lock.All(), ids.All())
}

// RaftStore is the scenario raft with servers of another implementation: the same clients,
// network, disks, faults, checker and liveness bound. Servers adds the servers and
// their invariants; they answer the requests of package kv. Applied proposes an order of the
// operations, as kv.Applied does. The caller names what the fault model may aim at.
func RaftStore(name, shows string, servers func(*Build), applied func(*sim.World) func([]history.Op) []int) *Scenario {
	return raft.RaftStore(name, shows, servers, applied)
}
