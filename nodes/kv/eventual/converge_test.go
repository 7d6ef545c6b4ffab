package eventual_test

import (
	"testing"
	"time"

	"distsim/nodes/kv/eventual"
	"distsim/sim"
)

// A replica that missed writes needs anti-entropy; tombstones that expire do no harm.
func TestReplicasConvergeWhenQuiet(t *testing.T) {
	for _, every := range []time.Duration{0, -1} {
		cfg := eventual.Config{AntiEntropy: every, Grace: time.Second}
		w := sim.New(sim.Config{Seed: 1, Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}, Invariants: []sim.Invariant{cfg.Converges(3)}})
		for range 3 {
			w.AddServer(cfg.Server)
		}
		w.AddClient(eventual.Client{Ops: 30, Keys: 20, Mix: eventual.Mix{Put: 1, Delete: 1}, Home: sim.Server(1), Pinned: true}.Node)
		heal := w.Disturb(sim.LinkRule{To: []sim.NodeID{sim.Server(3)}, Cut: true})
		w.RunUntil(sim.Time(time.Second))
		heal()
		w.RunUntil(sim.Time(10 * time.Second))
		if mutant := every < 0; len(w.Violations()) > 0 != mutant {
			t.Errorf("anti-entropy every %v: violations %v", every, w.Violations())
		}
		w.Close()
	}
}
