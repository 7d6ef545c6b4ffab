// Package raft has the scenarios on Raft and its broken relatives: elections, quorums, reads, membership and snapshots.
package raft

import "distsim/internal/hunt/engine"

// All lists the scenarios in the order of the catalog.
func All() []*engine.Scenario {
	return []*engine.Scenario{
		raftScenario(),
		withBadDisks(raftSnapshot()),
		splitBrain(),
		splitBrainQuorum(),
		evenCluster(),
		evenClusterMajority(),
		figure8(),
		figure8OwnTerm(),
		livelock(),
		livelockRandomized(),
		livelockSpread(),
		raftJointNaive(),
		raftMembership(),
		raftSingleChange(),
		partialPartition(),
		partialPartitionPreVote(),
		staleRead(),
		staleReadIndex(),
		raftLease(),
	}
}
