// Package commit has the scenarios on atomic commit: two- and three-phase commit, and remedies for blocking.
package commit

import (
	"distsim/internal/hunt/engine"
	"distsim/scenarios/internal/kit"
)

// All lists the scenarios in the order of the catalog.
func All() []*engine.Scenario {
	return []*engine.Scenario{
		twopcScenario(),
		kit.MayNotRest(twopcNaiveDecision()),
		kit.MayNotRest(twopcNaivePrepare()),
		kit.MayNotRest(twopcNaiveTimeout()),
		kit.MayNotRest(twopcBlocking()),
		kit.MayNotRest(twopcTimeout()),
		twopcBackup(),
		twopcRaft(),
		twopcVariants(),
		twopcBatch(),
		twopcExhaustive(),
		threepcScenario(),
		kit.MayNotRest(threepcPartition()),
	}
}
