// Package consistency has the scenarios on replicated stores with weaker guarantees: eventual, causal and sequential consistency.
package consistency

import "distsim/internal/hunt/engine"

// All lists the scenarios in the order of the catalog.
func All() []*engine.Scenario {
	return []*engine.Scenario{
		kvLWW(),
		kvSiblings(),
		kvCRDT(),
		kvLWWSkew(),
		kvHLC(),
		kvTombstone(),
		kvSloppy(),
		kvEventual(),
		kvReplicaSwitch(),
		kvSequential(),
		kvCausalBroken(),
		kvCausal(),
		kvLadder(),
	}
}
