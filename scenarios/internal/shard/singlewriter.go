package shard

import (
	"time"

	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// One leader executes all writes. Users come at a rate that does not depend on how fast they are
// served, so beyond what the leader can take its queue grows as long as they come.

// Measures of load.
const (
	answeredPerSecond = "answered per second" // while users come
	stillWaiting      = "still waiting"       // share of users, when the last one has come
	leaders           = "leaders"             // one after another, in a run
)

func singleWriter() *engine.Scenario {
	return &engine.Scenario{
		Name:     "single-writer",
		Shows:    "the load at which a single leader saturates",
		Problems: []string{"single-writer"},
		Twin:     "shard-scaling",
		Params: append([]engine.Param{{Name: "nodes", Default: "3", Min: 1, Max: 9, Help: "servers"}},
			loadParams("300")...),
		Declare: declareLoad,
		Config:  loadedWorld,
		Build: func(b *engine.Build) {
			kit.AddServers(b, kv.Config{Raft: raftUnderLoad(b.Values)})
			limit(b)
			addUsers(b, func(comes sim.Dist) func() sim.Node {
				return kv.Client{
					Ops: 1, Keys: b.Values.Int("keys"), Mix: kv.Mix{Get: 1, Put: 1},
					Think: comes, Timeout: patience, Deadline: patience,
					Workload: kit.Listed(b.Workload, kit.Planned),
				}.Node
			})
			countLeaders(b)
		},
		Judge:      kit.JudgeKV,
		Operations: ops.KV(),
		Vary: &engine.Vary{Param: "load", Values: []string{"50", "100", "200", "300", "400", "500", "600", "800"}, Seeds: 5,
			Measures: []string{kit.Latency, answeredPerSecond, stillWaiting, leaders}},
	}
}

func loadParams(load string) []engine.Param {
	return append([]engine.Param{
		{Name: "load", Default: load, Min: 1, Max: 10_000, Help: "arrival rate, in operations per second"},
		{Name: "seconds", Default: "3", Min: 1, Max: 60, Help: "how long operations keep arriving"},
		{Name: "keys", Default: "100", Min: 1, Max: 100_000, Help: "keys that the operations use"},
	}, capacityParams()...)
}

// capacityParams are what servers, disks and links can do.
func capacityParams() []engine.Param {
	return []engine.Param{
		{Name: "step", Kind: engine.Duration, Default: "1ms", Min: 0, Max: int64(100 * time.Millisecond), Help: "processing time per message on a server"},
		{Name: "sync", Kind: engine.Duration, Default: "100us", Min: 0, Max: int64(100 * time.Millisecond), Help: "duration of a disk sync; a disk does one at a time"},
		{Name: "bandwidth", Default: "1000000", Min: 1000, Max: 1_000_000_000, Help: "bandwidth of a link between servers, in bytes per second; a message is 64 bytes"},
		{Name: "timeout", Kind: engine.Duration, Default: "1s", Min: int64(100 * time.Millisecond), Max: int64(10 * time.Second), Help: "shortest election timeout; a leader whose messages wait longer is deposed"},
	}
}

func declareLoad(v engine.Values) engine.Declaration {
	return engine.Declaration{
		Properties: []engine.Declared{{Property: kit.Linearizable, Promise: engine.Holds}},
		Chaos:      loadFrom(v) + kit.Seconds(v.Int("seconds")),
		Quiet:      10 * time.Minute,
	}
}

// loadedWorld loses nothing, so that users wait for nothing but the load.
func loadedWorld(v engine.Values) sim.Config {
	return sim.Config{
		Net:  sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 3*time.Millisecond)},
		Disk: sim.DiskConfig{Sync: sim.Fixed(v.Duration("sync"))},
	}
}

func raftUnderLoad(v engine.Values) raft.Config {
	return raft.Config{ElectionTimeout: sim.Uniform(v.Duration("timeout"), 2*v.Duration("timeout"))}
}

// loadFrom is when the first user comes. There is a leader by then, unless elections split.
func loadFrom(v engine.Values) time.Duration { return 5 * v.Duration("timeout") }

// patience is longer than any queue.
const patience = 5 * time.Minute

// limit makes servers and links as fast as the parameters say.
func limit(b *engine.Build) {
	for _, id := range b.World.Servers() {
		b.World.Slow(id, sim.Fixed(b.Values.Duration("step")), "work")
	}
	b.World.Disturb(sim.LinkRule{Name: "bandwidth", From: b.World.Servers(), To: b.World.Servers(), Rate: int64(b.Values.Int("bandwidth")), Queue: 1 << 20})
}

// addUsers adds the users. Each is a client with one operation,
// which waits for its answer however long that takes.
func addUsers(b *engine.Build, user func(comes sim.Dist) func() sim.Node) {
	from, lasts := loadFrom(b.Values), kit.Seconds(b.Values.Int("seconds"))
	n := b.Values.Int("load") * b.Values.Int("seconds")
	for range n {
		b.World.AddClient(user(sim.Uniform(from, from+lasts)))
	}
	kit.AsksInAll(b, n)
	measureUsers(b, from+lasts)
}

// measureUsers takes what has become of the users at the end of the load.
func measureUsers(b *engine.Build, end time.Duration) {
	w := b.World
	kit.SampleLatency(b)
	b.Ratio(answeredPerSecond, func() (num, den int64) {
		return answeredBy(w.History(), end), int64(b.Values.Int("seconds"))
	})
	b.Ratio(stillWaiting, func() (num, den int64) {
		all := int64(len(w.History()))
		return all - answeredBy(w.History(), end), all
	})
}

// answeredBy counts the operations that were answered before an instant.
func answeredBy(h []history.Op, end time.Duration) (n int64) {
	for i := range h {
		if h[i].Outcome == history.OK && h[i].ReturnedAt <= end {
			n++
		}
	}
	return n
}

// countLeaders counts how often a server begins to lead.
func countLeaders(b *engine.Build) {
	n, led := int64(0), make([]bool, b.World.ServerCount()+1)
	b.World.AddInvariant(sim.Observe(func(w *sim.World, id sim.NodeID) {
		if !id.IsServer() || kit.Leads(w, id) == led[id.Ordinal()] {
			return
		}
		led[id.Ordinal()] = !led[id.Ordinal()]
		if led[id.Ordinal()] {
			n++
		}
	}))
	b.Count(leaders, func() (int64, bool) { return n, n > 0 })
}
