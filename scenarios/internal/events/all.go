// Package events has the scenarios on event sourcing: expected versions, read models, snapshots, upgrades and sagas.
package events

import "distsim/scenarios/engine"

// All lists the scenarios in the order of the catalog.
func All() []*engine.Scenario {
	return []*engine.Scenario{
		esNaive(),
		esScenario(),
		esProjectionNaive(),
		esProjection(),
		esSnapshotNaive(),
		esSnapshot(),
		esUpgradeNaive(),
		esUpgrade(),
		esSagaNaive(),
		esSaga(),
	}
}
