package causal

import (
	"errors"
	"testing"
	"time"

	"distsim/faults"
	"distsim/nodes/kv"
	"distsim/sim"
	"distsim/sim/simtest"
)

const seeds = 100

// rough cuts off, pauses and crashes replicas under clients that change between them.
var rough = simtest.Config{
	Seeds: seeds,
	Net:   sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 20*time.Millisecond), Loss: 100_000, Duplicate: 20_000},
	Disk:  sim.DiskConfig{Sync: sim.Fixed(2 * time.Millisecond)},
	Faults: faults.Model{Kinds: []faults.Kind{"partition", "bridge", "isolate", "crash", "pause"}, MaxDown: 1,
		Least: 200 * time.Millisecond, Most: 800 * time.Millisecond,
		CrashModels: []sim.CrashModel{sim.LoseAll, sim.KeepAll, sim.KeepPrefix}},
	Chaos: 4 * time.Second,
	Check: func(w *sim.World) error {
		return errors.Join(judge(w.History(), resolvedOrder(w)), converged(w), simtest.ClientsDone(w))
	},
}

// world has three replicas, their clients, and one that stays until the replicas have healed.
func world(cfg Config) func(w *sim.World) {
	user := Client{Ops: 60, Deadline: 300 * time.Millisecond, Keys: 3, Mix: kv.Mix{Get: 3, Put: 1}, Think: sim.Uniform(0, 40*time.Millisecond)}
	cfg.Exchange = 300 * time.Millisecond
	return func(w *sim.World) {
		for range 3 {
			w.AddServer(cfg.Server)
			w.AddClient(user.Node)
		}
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(12 * time.Second) }))
	}
}

func TestSessionsKeepTheirPastAndReplicasConverge(t *testing.T) {
	simtest.Run(t, rough, func(_ *testing.T, w *sim.World) {
		w.AddInvariant(inOrder)
		world(Config{})(w)
	})
}

// The same faults show an update before what it depends on.
func TestOnArrivalShowsAnswersBeforeQuestions(t *testing.T) {
	cfg, found := rough, 0
	cfg.Check = func(w *sim.World) error { return judge(w.History(), resolvedOrder(w)) }
	for seed := uint64(1); seed <= seeds; seed++ {
		if simtest.Try(cfg, seed, world(Config{Apply: OnArrival})).Failed() {
			found++
		}
	}
	t.Logf("%d of %d seeds show an update too early", found, seeds)
	if found == 0 {
		t.Error("no seed shows an update too early")
	}
}

func TestTheSameSeedGivesTheSameRun(t *testing.T) {
	for seed := uint64(1); seed <= 5; seed++ {
		if a, b := simtest.Try(rough, seed, world(Config{})), simtest.Try(rough, seed, world(Config{})); a.Hash() != b.Hash() {
			t.Errorf("seed %d: trace hashes %x and %x", seed, a.Hash(), b.Hash())
		}
	}
}
