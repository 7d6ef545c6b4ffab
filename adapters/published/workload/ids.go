package main

import (
	"math/rand/v2"
	"time"

	"distsim/adapters/published/contract"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

// takeIDs takes ids in bursts, so that a generator uses up what it has reserved.
func takeIDs(host string) {
	for range 30 {
		time.Sleep(rand.N(time.Second))
		guest.Do(ops.NextID{}, func() ([]int64, error) { return contract.Call[[]int64](host, "ids", "5000") })
	}
}
