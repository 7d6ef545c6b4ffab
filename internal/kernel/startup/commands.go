package startup

import "slices"

// A Stage is a part of a run in which test commands of some kinds run.
type Stage int

// The stages, in their order.
const (
	Booting    Stage = iota // no test command has begun
	First                   // in the setup phase
	Driving                 // under faults
	Recovering              // the drivers go on, but all faults have healed
	Last                    // their operations count as those of an audit
)

// Commands are the test commands of Antithesis in one run. The zero Commands has none.
type Commands struct {
	// Nodes run them. They are clients, but boot in the setup phase, by StartServer, and never end. Their crash keeps
	// all that they have written, as that of a container does.
	Nodes []uint32

	Stage Stage
	Busy  bool // the stage has commands that have not ended; until then the clients are not done
}

// RunOn reports whether a node is one of Nodes.
func (c *Commands) RunOn(node uint32) bool { return slices.Contains(c.Nodes, node) }
