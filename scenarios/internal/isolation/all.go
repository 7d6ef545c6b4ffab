// Package isolation has the scenarios on isolation levels: three anomalies, each beside the level that
// prevents it, and a transactional store under faults.
package isolation

import (
	"slices"

	"distsim/internal/hunt/engine"
)

// All lists the scenarios, each broken one before its fix.
func All() []*engine.Scenario {
	return slices.Concat(lostUpdate().scenarios(), fracturedRead().scenarios(), writeSkew().scenarios(), []*engine.Scenario{underFaults()})
}
