package redis

import (
	"fmt"
	"slices"
	"time"

	"distsim/checker"
	"distsim/checker/replicated"
	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/guest/servers"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Sentinel has a primary (n1), two replicas and three Sentinels (n4 to n6). Two clients add items to a set. Replication
// is asynchronous, so a failover may lose some. In the end the Sentinels must agree on the only primary.
func Sentinel() *scenarios.Scenario {
	return &scenarios.Scenario{
		Name:  "redis-sentinel",
		Shows: "Redis with Sentinel, unmodified: a partition gives two primaries, and the writes to one are lost",
		Params: []scenarios.Param{
			{Name: "min-replicas", Default: "0", Max: 2, Draw: []string{"0", "1"}, Help: "min-replicas-to-write, with a min-replicas-max-lag of 2s"},
			{Name: "outages", Kind: scenarios.Bool, Default: "true", Help: "faults include partitions, crashes and pauses; without them nothing may be lost"},
			duration("12s"),
		},
		Operations: ops.Vocabulary{}, // the clients draw their own
		Declare:    declareSentinel,
		Config:     world,
		Build:      buildSentinel,
		Audit:      func(scenarios.Values) sim.Node { return client.Node("-sentinel", "members")() },
		Judge:      judgeSet,
	}
}

func declareSentinel(v scenarios.Values) scenarios.Declaration {
	d := scenarios.Declaration{Chaos: v.Duration("duration"), Quiet: time.Minute, Model: faults.Model{
		Kinds: []faults.Kind{"delay", "duplicate"}, Delay: 50 * time.Millisecond, DuplicatePPM: 100_000,
		Least: time.Second, Most: 10 * time.Second, Thorough: true,
	}}
	if v.Bool("outages") {
		d.Model.Kinds, d.Model.MaxDown = append(d.Model.Kinds, "partition", "isolate", "crash", "pause"), 2
		d.Properties = []scenarios.Declared{mayFail("no-lost-item"), mayFail("no-split-brain")}
	}
	return d
}

// durable keeps every acknowledged write across a power loss.
const durable = "appendonly yes\nappendfsync always"

// The replicas are listed, because a Sentinel that starts before they have connected would find them only after 10s.
const sentinelConfig = `sentinel monitor main 10.0.0.1 6379 2
sentinel known-replica main 10.0.0.2 6379
sentinel known-replica main 10.0.0.3 6379
sentinel down-after-milliseconds main 1000
sentinel failover-timeout main 1500`

func buildSentinel(b *scenarios.Build) {
	w := b.World
	limit := fmt.Sprintf("min-replicas-to-write %d\nmin-replicas-max-lag 2", b.Values.Int("min-replicas"))
	w.AddServer(servers.Redis(durable, limit).Node())
	for range 2 {
		w.AddServer(servers.Redis(durable, limit, "replicaof 10.0.0.1 6379").Node())
	}
	w.AddInvariant(atMostOne("no-split-brain", "primary", w.Servers()))
	for range 3 {
		w.AddServer(servers.RedisSentinel(sentinelConfig).Node())
	}
	for range 2 {
		w.AddClient(client.Node("-sentinel", "-for", b.Values.Text("duration"), "insert"))
	}
	b.Count("lost writes", func() (int64, bool) { return lostWrites(w.History()) })
}

func judgeSet(_ scenarios.Values, w *sim.World) ([]checker.Result, error) {
	return replicated.Set(w.History())
}

// lostWrites counts the acknowledged items that the final read lacks, if there is one.
func lostWrites(h []history.Op) (lost int64, known bool) {
	if len(h) == 0 {
		return 0, false
	}
	final, known := h[len(h)-1].Output.(ops.CRDTValue)
	for _, op := range h {
		in := op.Input.(ops.CRDT)
		if _, kept := slices.BinarySearch(final.Items, in.Item); !kept && in.Kind == ops.Insert && op.Outcome == history.OK {
			lost++
		}
	}
	return lost, known
}
