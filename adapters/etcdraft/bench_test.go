package main

import (
	"testing"
	"time"

	"distsim/adapters/etcdraft/host"
	"distsim/internal/dev/bench"
	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/sim"
	"distsim/sim/history"
)

// BenchmarkCommits compares our own Raft with the library by the commits that a second of
// processor time simulates. Both do the same work in turn, so that ratio holds on a busy
// machine, too:
//
//	go test -run - -bench Commits
func BenchmarkCommits(b *testing.B) {
	var ours, theirs time.Duration
	for b.Loop() {
		ours += writes(b, func() sim.Node { return kv.NewServer(raft.Config{}) })
		cfg := host.Config{MaxBytes: 4096, Archive: &host.Archive{}}
		theirs += writes(b, func() sim.Node { return host.NewServer(cfg) })
	}
	commits := float64(b.N * writers * each)
	b.ReportMetric(commits/ours.Seconds(), "ours/cpu-s")
	b.ReportMetric(commits/theirs.Seconds(), "etcd/cpu-s")
	b.ReportMetric(theirs.Seconds()/ours.Seconds(), "ratio")
}

const writers, each = 8, 500

// writes is the processor time in which three servers commit what the writers write.
func writes(b *testing.B, server func() sim.Node) time.Duration {
	w := sim.New(sim.Config{Seed: 1,
		Net:  sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 10*time.Millisecond)},
		Disk: sim.DiskConfig{Sync: sim.Uniform(500*time.Microsecond, 3*time.Millisecond)},
	})
	defer w.Close()
	for range 3 {
		w.AddServer(server)
	}
	for range writers {
		w.AddClient(kv.Client{Ops: each, Keys: 4, Mix: kv.Mix{Put: 1}}.Node)
	}
	before := bench.CPUTime()
	w.RunClients(sim.Time(time.Hour))
	spent := time.Duration(bench.CPUTime() - before)
	for _, op := range w.History() {
		if op.Outcome != history.OK {
			b.Fatalf("%v was not committed", op.ID)
		}
	}
	return spent
}
