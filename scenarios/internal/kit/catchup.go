package kit

import (
	"time"

	"distsim/nodes/raft/invariant"
	"distsim/sim"
)

// CatchUp is the invariant that the replicas of the Raft groups in these parts catch up. A healthy
// follower advances after at most a few round trips, and what is lost is sent again with each heartbeat.
// A second has 20 of them, of which LAN loses 2 % each: a false alarm is far below 1e-9.
func CatchUp(parts ...string) sim.Invariant { return invariant.CatchUp(time.Second, parts...) }
