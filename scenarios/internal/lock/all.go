// Package lock has the scenarios on distributed locks: leases, fencing tokens and Redlock.
package lock

import (
	"distsim/internal/hunt/engine"
	"distsim/scenarios/internal/kit"
)

// All lists the scenarios in the order of the catalog.
func All() []*engine.Scenario {
	return []*engine.Scenario{
		kit.MayNotRest(lockNaivePut()),
		kit.MayNotRest(lockNaiveDelete()),
		lockScenario(),
		kit.MayNotRest(lockPause(), holderKnows),
		lockFencing(),
		kit.MayNotRest(lockSkew(), holderKnows),
		kit.MayNotRest(lockSkewStep(), holderKnows),
		redlockClock(),
		redlockAmnesia(),
		redlockScenario(),
	}
}
