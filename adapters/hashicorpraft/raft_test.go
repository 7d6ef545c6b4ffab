package hashicorpraft

import (
	"testing"

	"distsim/faults"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

func TestRaft(t *testing.T) {
	simtest.Run(t, simtest.Config{System: Scenario(), Seeds: 5, Repeat: 1}, nil)
}

// Without syncs a crash loses acknowledged writes, or leaves a file that bbolt cannot open.
func TestNoSyncFails(t *testing.T) {
	guest.Build(t, "./cmd/raftkv") // skips where guests cannot run
	cfg := simtest.Config{System: Scenario(), Params: []faults.Param{{Name: "sync", Value: "false"}}}
	for seed := uint64(1); seed <= 200; seed++ {
		if o := simtest.Try(cfg, seed, nil); o.Failed() {
			t.Log(o)
			return
		}
	}
	t.Error("200 seeds pass")
}
