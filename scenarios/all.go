// Package scenarios has the built-in protocols, such as Raft, two-phase commit and a lease lock. Start with [Protocol],
// which makes one of them the subject of a go test. The command simctl list shows their names.
//
// To test a protocol of your own, use package [distsim/sim/simtest] or [distsim/scenarios/protocoltest]. You need the
// rest of this package only to add a scenario to simctl.
//
// # Scenarios
//
// A [Scenario] is a named system with parameters. It has a world, a workload, a fault model and properties to check. It
// declares for each property whether it holds, always fails, or fails on some seeds. A run with another result is a
// failure. [All] lists the built-in scenarios.
//
// Most types here are aliases of those in package [distsim/internal/hunt/engine], which documents their fields and methods:
//
//	go doc distsim/internal/hunt/engine.Scenario
//
// Some checks need access to the nodes of a run. Add those with the methods of [Build]:
//
//   - JudgeBy adds a checker that reads the state of the nodes.
//   - PrepareBy supplies the history that is checked.
//   - ComesToRest states which work must end once the faults have healed.
//   - Probes adds coverage points.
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
