// Package ids has the scenarios on unique id generators under clock faults.
package ids

import "distsim/internal/hunt/engine"

// All lists the scenarios in the order of the catalog.
func All() []*engine.Scenario {
	return []*engine.Scenario{
		snowflakeScenario(),
		snowflakeNaive(),
		snowflakeBurst(),
		snowflakeRollback(),
		snowflakeRestart(),
		snowflakeWorker(),
		snowflakeEpoch(),
		snowflakeOrder(),
	}
}
