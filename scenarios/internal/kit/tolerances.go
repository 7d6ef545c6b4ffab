package kit

import (
	"distsim/internal/hunt/engine"
	"distsim/nodes/raft/quorum"
)

// What systems tolerate though their fault models rule it out.
const (
	AllDown    = "all-down"    // if all that matters is on disk
	ClockRates = "clock-rates" // without leases
)

// AnyNetwork is what protocols tolerate that ask again and look at no wall clock, where a scenario
// keeps the network and the clocks well.
var AnyNetwork = []string{"lost-messages", "duplicate-messages", "reordered-messages", "late-messages", ClockRates, "clock-jumps"}

// SmallerQuorum is a group of so many servers that decides with one vote too few; a single server
// has none to spare.
func SmallerQuorum(servers int, build func(*engine.Build, quorum.Rule)) []engine.Weakening {
	if servers < 2 {
		return nil
	}
	return []engine.Weakening{{Name: "smaller-quorum", Shows: "a quorum is one vote short of a majority",
		Build: func(b *engine.Build) { build(b, func(n int) int { return max(1, quorum.Size(n)-1) }) }}}
}
