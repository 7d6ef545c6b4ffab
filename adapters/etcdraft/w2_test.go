package main

import (
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"testing"
	"time"

	"distsim/adapters/etcdraft/host"
	"distsim/internal/dev/bench"
	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/sim"
	"distsim/sim/history"
)

const (
	w2Ops   = 10_000
	w2Limit = 10 * time.Minute // far more than the operations take
)

// BenchmarkW2 is the reference workload W2 of package kv on the library and on our own Raft, in turns.
// The lanes count operations as their events, because the library's ticks would dilute its cost.
func BenchmarkW2(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // as a hunt does
	etcd := func(turn int) int {
		cfg := host.Config{
			Tick: 10 * time.Millisecond, HeartbeatTick: 5, ElectionTick: 15, PreVote: true, CheckQuorum: true,
			Reads: kv.FromLog, MaxBytes: 1 << 20, Archive: &host.Archive{},
		}
		return runW2(b, uint64(turn+1), func() sim.Node { return host.NewServer(cfg) })
	}
	ours := func(turn int) int {
		cfg := kv.Config{Reads: kv.FromLog, Raft: raft.Config{
			HeartbeatEvery: 50 * time.Millisecond, ElectionTimeout: sim.Uniform(150*time.Millisecond, 290*time.Millisecond),
			PreVote: true, CheckQuorum: true,
		}}
		return runW2(b, uint64(turn+1), func() sim.Node { return kv.New(cfg) })
	}
	bench.InTurns(b, bench.Lane{Name: "etcd", Turn: etcd}, bench.Lane{Name: "ours", Turn: ours})
}

// runW2 runs five servers until three clients have all their replies, and counts those.
func runW2(b *testing.B, seed uint64, server func() sim.Node) int {
	w := sim.New(sim.Config{Seed: seed, Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 10*time.Millisecond), Loss: 10_000}})
	defer w.Close()
	for range 5 {
		w.AddServer(server)
	}
	for i := range 3 {
		w.AddClient(kv.Client{
			Ops: (w2Ops + i) / 3, Keys: 5, Mix: kv.Mix{Get: 1, Put: 1}, Timeout: 300 * time.Millisecond, Deadline: w2Limit,
		}.Node)
	}
	scheduleW2Faults(w)
	w.RunClients(sim.Time(w2Limit))
	replies := history.Count(w.History()).OK
	if replies != w2Ops || len(w.Violations()) > 0 {
		b.Fatalf("seed %d: %d replies, want %d; violations: %v", seed, replies, w2Ops, w.Violations())
	}
	return replies
}

// scheduleW2Faults isolates two servers for five seconds in every ten, and crashes one for two
// seconds in every twenty. The victims depend on the seed alone.
func scheduleW2Faults(w *sim.World) {
	random := rand.New(rand.NewPCG(w.Seed(), 0))
	for t := 10 * time.Second; t < w2Limit; t += 10 * time.Second {
		ids := slices.Clone(w.Servers())
		random.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
		w.At(sim.Time(t), func(w *sim.World) {
			heal := w.Disturb(sim.LinkRule{Groups: [][]sim.NodeID{ids[:2], ids[2:]}, Cut: true})
			w.After(sim.Time(5*time.Second), func(*sim.World) { heal() })
		})
	}
	for t := 15 * time.Second; t < w2Limit; t += 20 * time.Second {
		id := w.Servers()[random.IntN(5)]
		w.At(sim.Time(t), func(w *sim.World) { w.Crash(id, sim.LoseAll) })
		w.At(sim.Time(t+2*time.Second), func(w *sim.World) { w.Restart(id) })
	}
}
