// Package events has the scenarios on event sourcing: expected versions, read models, snapshots, upgrades and sagas.
package events

import (
	"distsim/internal/hunt/engine"
	"distsim/scenarios/internal/kit"
)

// All lists the scenarios in the order of the catalog.
func All() []*engine.Scenario {
	return []*engine.Scenario{
		esNaive(),
		esScenario(),
		kit.MayNotRest(esProjectionNaive()),
		esProjection(),
		esSnapshotNaive(),
		esSnapshot(),
		esUpgradeNaive(),
		esUpgrade(),
		kit.MayNotRest(esSagaNaive()),
		esSaga(),
	}
}
