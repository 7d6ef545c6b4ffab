// Package lock has the scenarios on distributed locks: leases, fencing tokens and Redlock.
package lock

import "distsim/scenarios/engine"

// All lists the scenarios in the order of the catalog.
func All() []*engine.Scenario {
	return []*engine.Scenario{
		lockNaivePut(),
		lockNaiveDelete(),
		lockScenario(),
		lockPause(),
		lockFencing(),
		lockSkew(),
		lockSkewStep(),
		redlockClock(),
		redlockAmnesia(),
		redlockScenario(),
	}
}
