// Package shard has the scenarios on sharded stores: shard moves, transactions across shards and the limits of one writer.
package shard

import (
	"distsim/internal/hunt/engine"
	"distsim/scenarios/internal/kit"
)

// Stores lists the scenarios about shards that split and move.
func Stores() []*engine.Scenario {
	return []*engine.Scenario{
		shardScenario(),
		shardSplit(),
		kit.MayNotRest(shardStaleOwner()),
		shardMove(),
	}
}

// Workloads lists the scenarios about transactions and throughput.
func Workloads() []*engine.Scenario {
	return []*engine.Scenario{
		shardTxn(),
		singleWriter(),
		shardScaling(),
	}
}
