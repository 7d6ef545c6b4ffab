package lesson

import (
	"time"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/run"
)

// Stretch is the part of a run that a player shows.
type Stretch struct {
	FromNS int64 `json:"from_ns"`
	ToNS   int64 `json:"to_ns"`
}

// stretchMargin is shown before the first step and after the last.
const stretchMargin = int64(50 * time.Millisecond)

// stretchOf covers the steps of a summary. If two steps remain, it leaves out the end of a passing run
// and the late round that proves a livelock.
func stretchOf(r *run.Result, s *story.Story) *Stretch {
	if s == nil {
		return nil
	}
	last := len(s.Steps) - 1
	if s.Property == "" && last > 1 {
		last--
	}
	if s.Property == faults.ProgressProperty && r.Liveness != nil && r.Liveness.Lasso != nil {
		for last > 1 && s.Steps[last].Record > r.Liveness.Lasso.FromSeq {
			last--
		}
	}
	return &Stretch{FromNS: max(0, s.Steps[0].AtNS-stretchMargin), ToNS: s.Steps[last].AtNS + stretchMargin}
}
