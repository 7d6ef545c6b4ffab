package hunt

import "distsim/faults"

// A ParamSet has each value that a parameter has in some plans.
type ParamSet map[faults.Param]bool
