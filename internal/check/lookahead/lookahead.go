// Package lookahead records the extra time that a run has given to late work. Extra time in which the work has not ended
// is no part of the trace, and can be most of a run's cost. So a second run of the same plan leaves it out.
package lookahead

import (
	"distsim/checker"
	"distsim/sim"
)

// A Look is what has come of one look ahead.
type Look struct {
	InVain bool // nothing has ended, and the run was taken back
	Until  sim.Time
	Judged []checker.Result // at Until
}

// A Record has the looks of a run, in order.
type Record struct{ Looks []Look }
