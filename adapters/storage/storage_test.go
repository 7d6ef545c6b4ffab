package storage

import (
	"strings"
	"testing"

	"distsim/faults"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// buildStore skips the test where guests cannot run.
func buildStore(t *testing.T, library string) {
	program, _, _ := strings.Cut(library, "-")
	guest.Build(t, "distsim/adapters/storage/store/"+program)
}

// eachLibrary runs a subtest with the Config of each library.
func eachLibrary(t *testing.T, sync string, test func(*testing.T, simtest.Config)) {
	for _, library := range libraries {
		t.Run(library, func(t *testing.T) {
			buildStore(t, library)
			test(t, simtest.Config{System: Scenario(), Params: []faults.Param{{Name: "library", Value: library}, {Name: "sync", Value: sync}}})
		})
	}
}

func TestCommitsSurviveCrashes(t *testing.T) {
	eachLibrary(t, "true", func(t *testing.T, cfg simtest.Config) {
		cfg.Seeds, cfg.Repeat = 8, 1
		simtest.Run(t, cfg, nil)
	})
}

// Without syncs a crash can also damage the database, so that the program exits.
func TestCommitsWithoutSyncAreLost(t *testing.T) {
	eachLibrary(t, "false", func(t *testing.T, cfg simtest.Config) {
		for seed := uint64(1); seed <= 50; seed++ {
			if o := simtest.Try(cfg, seed, nil); o.Failed() && o.Findings[0].Property == "durable" {
				return
			}
		}
		t.Error("no commit is lost in 50 seeds")
	})
}
