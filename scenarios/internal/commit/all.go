// Package commit has the scenarios on atomic commit: two- and three-phase commit, and remedies for blocking.
package commit

import "distsim/scenarios/engine"

// All lists the scenarios in the order of the catalog.
func All() []*engine.Scenario {
	return []*engine.Scenario{
		twopcScenario(),
		twopcNaiveDecision(),
		twopcNaivePrepare(),
		twopcNaiveTimeout(),
		twopcBlocking(),
		twopcTimeout(),
		twopcBackup(),
		twopcRaft(),
		twopcVariants(),
		twopcBatch(),
		twopcExhaustive(),
		threepcScenario(),
		threepcPartition(),
	}
}
