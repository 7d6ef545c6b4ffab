// Package redis runs the installed Redis, unmodified, under the simulator: with Sentinel, and as the five servers of
// Redlock. The workloads in client/ use go-redis and redsync.
//
//	go run ./simctl run --plan testdata/split-brain.yaml
//	go run ./simctl hunt redis-redlock --set hazard=pause
package redis

import (
	"fmt"
	"time"

	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/guest"
)

var client = guest.Package("distsim/adapters/redis/client")

func world(scenarios.Values) sim.Config {
	return sim.Config{
		Net:  sim.NetConfig{Latency: sim.Uniform(200*time.Microsecond, 2*time.Millisecond)},
		Disk: sim.DiskConfig{Sync: sim.Uniform(500*time.Microsecond, 3*time.Millisecond)},
	}
}

func duration(fallback string) scenarios.Param {
	return scenarios.Param{Name: "duration", Kind: scenarios.Duration, Default: fallback, Min: int64(time.Second), Max: int64(time.Hour), Help: "how long the clients work"}
}

func mayFail(property string) scenarios.Declared {
	return scenarios.Declared{Property: property, Promise: scenarios.SometimesFails}
}

// atMostOne is the invariant that no two of the nodes show a role at the same time.
func atMostOne(property, role string, nodes []sim.NodeID) sim.Invariant {
	has := func(w *sim.World, id sim.NodeID) bool { return w.Up(id) && w.PeekAt(id, "role").Text == role }
	return sim.Assert(property, func(w *sim.World, id sim.NodeID) error {
		if !has(w, id) {
			return nil
		}
		for _, other := range nodes {
			if other != id && has(w, other) {
				return fmt.Errorf("%v and %v are both the %s", other, id, role)
			}
		}
		return nil
	})
}
