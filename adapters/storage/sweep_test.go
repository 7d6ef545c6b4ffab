package storage

import (
	"fmt"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/sim/simtest"
)

func TestSweepCommitsSurviveCrashes(t *testing.T) {
	sweep.Only(t)
	eachLibrary(t, "true", func(t *testing.T, cfg simtest.Config) {
		from, to := sweep.Few(t, 0, 500, 10)
		for seed := from; seed <= to; seed++ {
			if o := simtest.Try(cfg, uint64(seed), nil); o.Failed() {
				t.Errorf("seed %d: %v", seed, o)
			}
		}
	})
}

func TestSweepBadgerWithDefaultSizes(t *testing.T) {
	sweep.Only(t)
	simtest.Run(t, simtest.Config{System: Scenario(), Params: badgerWithout(t, "small"), Seeds: 6, Repeat: 1}, nil)
}

// Open fails if a crash has left an empty log: https://github.com/dgraph-io/badger/issues/2207
func TestSweepBadgerNeedsItsWorkaround(t *testing.T) {
	sweep.Only(t)
	cfg := simtest.Config{System: Scenario(), Params: badgerWithout(t, "workaround")}
	for seed := uint64(1); seed <= 100; seed++ {
		if o := simtest.Try(cfg, seed, nil); o.Failed() {
			if !strings.Contains(fmt.Sprint(o.Findings), "Create a new file") {
				t.Errorf("seed %d fails in another way: %v", seed, o)
			}
			return
		}
	}
	t.Error("100 seeds pass")
}

// badgerWithout turns one of Badger's parameters off.
func badgerWithout(t *testing.T, param string) []faults.Param {
	buildStore(t, "badger")
	return []faults.Param{{Name: "library", Value: "badger"}, {Name: param, Value: "false"}}
}
