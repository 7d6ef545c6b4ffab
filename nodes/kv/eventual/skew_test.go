package eventual_test

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/nodes/kv/eventual"
	"distsim/sim"
	"distsim/sim/simtest"
)

// skewed is a network that loses and repeats messages between servers whose wall clocks are
// wrong by up to a second, and that crash.
var skewed = simtest.Config{
	Net:  sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond), Loss: 20_000, Duplicate: 20_000},
	Disk: sim.DiskConfig{Sync: sim.Fixed(time.Millisecond)},
	Faults: faults.Model{
		Kinds:  []faults.Kind{"clock_offset", "clock_step", "clock_drift", "crash", "isolate"},
		Offset: time.Second, Step: time.Second, DriftPPM: 100_000, MaxDown: 1,
		Least: 100 * time.Millisecond, Most: 500 * time.Millisecond,
	},
	Chaos: time.Second,
	Check: nothingIsLost,
}

// writers are clients that use two keys, and an auditor of each replica for the end.
func writers(cfg eventual.Config, mix eventual.Mix) func(w *sim.World) {
	return func(w *sim.World) {
		for range 3 {
			w.AddServer(cfg.Server)
		}
		for range 3 {
			w.AddClient(eventual.Client{Ops: 20, Keys: 2, Mix: mix, Think: sim.Uniform(0, 50*time.Millisecond)}.Node)
		}
		for i := range 3 {
			w.AddClient(eventual.Auditor{Replica: sim.Server(1 + i), At: 6 * time.Second, Keys: 2}.Node)
		}
	}
}

// losing counts the seeds that lose a write.
func losing(cfg simtest.Config, r eventual.Resolver, seeds uint64) (lost uint64, first *simtest.Outcome) {
	for seed := uint64(1); seed <= seeds; seed++ {
		if o := simtest.Try(cfg, seed, writers(eventual.Config{Resolve: r}, eventual.Mix{Get: 1, Put: 3})); o.Failed() {
			if lost++; first == nil {
				first = o
			}
		}
	}
	return lost, first
}

// Last-write-wins by wall clocks loses acknowledged writes if these are wrong. A hybrid clock
// and siblings lose none under the same faults.
func TestOnlyWrongWallClocksLoseAcknowledgedWrites(t *testing.T) {
	testlevel.Costly(t)
	const seeds = 30
	lost, _ := losing(skewed, eventual.Wall{}, seeds)
	t.Logf("by wrong wall clocks %d of %d seeds lose a write", lost, seeds)
	if lost < seeds/4 {
		t.Errorf("by wrong wall clocks only %d of %d seeds lose a write", lost, seeds)
	}
	exact := skewed
	exact.Faults.Kinds = []faults.Kind{"crash", "isolate"}
	for _, c := range []struct {
		clocks simtest.Config
		by     eventual.Resolver
	}{{exact, eventual.Wall{}}, {skewed, eventual.Hybrid{}}, {skewed, eventual.Siblings{}}} {
		if lost, first := losing(c.clocks, c.by, seeds); lost > 0 {
			t.Errorf("%v: %d of %d seeds lose a write: %v", c.by, lost, seeds, first)
		}
	}
}

// The same seed gives the same run.
func TestRunsAreDeterministic(t *testing.T) {
	for _, r := range eventual.Resolvers() {
		var hashes [2]uint64
		for i := range hashes {
			cfg := skewed
			cfg.Check = func(w *sim.World) error {
				hashes[i] = w.Hash()
				return nil
			}
			simtest.Try(cfg, 1, writers(eventual.Config{Resolve: r, Grace: time.Second}, eventual.Mix{Get: 1, Put: 1, Delete: 1}))
		}
		if hashes[0] != hashes[1] || hashes[0] == 0 {
			t.Errorf("%v: two runs of one seed have the hashes %x", r, hashes)
		}
	}
}
