package pebble

import (
	"testing"

	"distsim/faults"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

func TestPebble(t *testing.T) {
	simtest.Run(t, simtest.Config{System: Scenario(), Seeds: 3, Repeat: 1}, nil)
}

func TestWritesWithoutSyncAreLost(t *testing.T) {
	guest.Build(t, "./store/pebble2") // skips where guests cannot run
	cfg := simtest.Config{System: Scenario(), Params: []faults.Param{{Name: "sync", Value: "false"}}}
	for seed := uint64(1); seed <= 50; seed++ {
		if o := simtest.Try(cfg, seed, nil); o.Failed() {
			if o.Findings[0].Property != "durable" {
				t.Errorf("want a violation of durable, got %v", o)
			}
			return
		}
	}
	t.Error("50 seeds pass")
}
