package causal_test

import (
	"testing"
	"time"

	"distsim/nodes/kv"
	"distsim/nodes/kv/causal"
	"distsim/sim"
)

// A replica that missed updates gets them only from the exchange, which the mutant puts off.
func TestReplicasConvergeWhenQuiet(t *testing.T) {
	for _, mutant := range []bool{false, true} {
		var cfg causal.Config
		w := sim.New(sim.Config{Seed: 1, Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}, Invariants: []sim.Invariant{cfg.Converges(3)}})
		if mutant {
			cfg.Exchange = 5 * time.Second
		}
		for range 3 {
			w.AddServer(cfg.Server)
		}
		w.AddClient(causal.Client{Ops: 5, Keys: 2, Mix: kv.Mix{Put: 1}}.Node)
		heal := w.Disturb(sim.LinkRule{From: w.Servers(), To: w.Servers(), Cut: true})
		w.RunUntil(sim.Time(time.Second))
		heal()
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(3 * time.Second) }))
		w.RunClients(sim.Time(time.Minute))
		if len(w.Violations()) > 0 != mutant {
			t.Errorf("mutant %t: violations %v", mutant, w.Violations())
		}
		w.Close()
	}
}
