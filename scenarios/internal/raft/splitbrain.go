package raft

import (
	"fmt"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/nodes/primary"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// onePrimary is the property that a primary-backup store needs: at most one
// server believes that it is the primary.
const onePrimary = "one-primary"

// ackedKept is the property that what was acknowledged is not thrown away.
const ackedKept = "acknowledged-writes-kept"

// splitBrain is a primary-backup store without quorum under one partition.
func splitBrain() *engine.Scenario {
	return &engine.Scenario{
		Name:     "split-brain",
		Shows:    "two primaries: stale reads, then lost writes",
		Problems: []string{"split-brain", "data-inconsistency", "single-writer"},
		Twin:     "split-brain-quorum",
		Params:   splitParams(),
		Validate: twoClients,
		Declare: func(v engine.Values) engine.Declaration {
			d := declareSplit(v)
			seen := engine.SometimesFails
			if busy(v) {
				seen = engine.AlwaysFails
			}
			d.Properties = []engine.Declared{
				{Property: onePrimary, Promise: engine.AlwaysFails},
				{Property: ackedKept, Promise: seen},
				{Property: kit.Linearizable, Promise: seen},
			}
			return d
		},
		Config: splitConfig,
		Script: splitFaults,
		Build: func(b *engine.Build) {
			for range b.Values.Int("nodes") {
				b.World.AddServer(primary.New(primary.Config{}))
			}
			b.World.AddInvariant(atMostOnePrimary{}, &nothingThrownAway{})
			kit.AddKVClients(b, splitThink())
		},
		Judge:      kit.JudgeKV,
		Operations: ops.KV(),
	}
}

// splitBrainQuorum is the same plan on Raft.
func splitBrainQuorum() *engine.Scenario {
	return &engine.Scenario{
		Name:     "split-brain-quorum",
		Shows:    "Raft in a partition: only the majority serves",
		Problems: []string{"split-brain", "data-inconsistency", "single-writer"},
		Twin:     "split-brain",
		Params:   splitParams(),
		Validate: twoClients,
		Declare: func(v engine.Values) engine.Declaration {
			d := declareSplit(v)
			d.Properties = []engine.Declared{{Property: kit.Linearizable, Promise: engine.Holds}}
			d.Live = kit.KVLive(v.Int("nodes"))
			return d
		},
		Config: splitConfig,
		Script: splitFaults,
		Build: func(b *engine.Build) {
			kit.AddServers(b, kv.Config{})
			kit.AddKVClients(b, splitThink())
		},
		Judge:      kit.JudgeKV,
		Operations: ops.KV(),
		Tolerates:  append([]string{"crashes", "pauses"}, kit.AnyNetwork...),
	}
}

// splitAt is when the partition begins: every server has heard from every other.
const splitAt = sim.Time(500 * time.Millisecond)

func splitParams() []engine.Param {
	params := kit.Defaults(kit.KVParams("5", 3), engine.Value{Name: "clients", Text: "4"})
	return append(params, engine.Param{Name: "partition", Kind: engine.Duration, Default: "2s", Help: "how long the partition lasts",
		Min: int64(500 * time.Millisecond), Max: int64(time.Minute)})
}

// twoClients makes sure that both sides of the partition are asked.
func twoClients(v engine.Values) error {
	if v.Int("clients") < 2 {
		return fmt.Errorf("clients=%d: each side of the partition needs one; want 2 or more", v.Int("clients"))
	}
	return nil
}

// busy reports whether the parameters make sure that both sides write, and read
// again, the same keys while the partition lasts and after it.
func busy(v engine.Values) bool {
	return v.Int("ops") >= 50*v.Int("clients") && v.Int("clients") >= 4 && v.Int("keys") >= 4 && v.Int("keys") <= 8 &&
		v.Duration("partition") >= 1500*time.Millisecond && v.Duration("partition") <= 2*time.Second
}

func splitThink() sim.Dist { return sim.Uniform(10*time.Millisecond, 60*time.Millisecond) }

func splitConfig(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} }

// declareSplit allows partitions only: they are enough.
func declareSplit(v engine.Values) engine.Declaration {
	return engine.Declaration{
		Model: faults.Model{Kinds: []faults.Kind{"partition", "isolate"}, Most: time.Minute},
		// Long enough to see what healing does, whatever the clients do.
		Least: time.Duration(splitAt) + v.Duration("partition") + time.Second,
		Chaos: 70 * time.Second,
		Quiet: 30 * time.Second,
	}
}

// splitFaults cuts off a minority of the servers, those with the lowest names, with half of the
// clients. It has at most two servers: the other clients try them one after the other, and
// must reach their own side long before the partition heals.
func splitFaults(v engine.Values, _ uint64) []faults.Entry {
	side := func(first, n int, name func(int) sim.NodeID) (a, b []sim.NodeID) {
		for i := 1; i <= n; i++ {
			if i <= first {
				a = append(a, name(i))
			} else {
				b = append(b, name(i))
			}
		}
		return a, b
	}
	few, many := side(min(v.Int("nodes")/2, 2), v.Int("nodes"), sim.Server)
	c1, c2 := side(v.Int("clients")/2, v.Int("clients"), sim.Client)
	return []faults.Entry{{
		Fault: faults.Partition{Groups: [][]sim.NodeID{append(few, c1...), append(many, c2...)}},
		At:    splitAt,
		For:   v.Duration("partition"),
	}}
}

// atMostOnePrimary looks at what the servers believe.
type atMostOnePrimary struct{}

func (atMostOnePrimary) Name() string { return onePrimary }

func (atMostOnePrimary) Check(w *sim.World, node sim.NodeID) *sim.Violation {
	if !node.IsServer() || !believes(w, node) {
		return nil
	}
	for i := 1; i <= w.ServerCount(); i++ {
		if other := sim.Server(i); other != node && believes(w, other) {
			a, b := min(node, other), max(node, other)
			return &sim.Violation{
				Detail: fmt.Sprintf("%v and %v both believe they are the primary", a, b),
				Nodes:  []sim.NodeID{a, b},
				Fields: []sim.Place{{Node: a, Field: "role"}, {Node: b, Field: "role"}},
			}
		}
	}
	return nil
}

// believes reports whether a server thinks it is the primary.
func believes(w *sim.World, id sim.NodeID) bool {
	s, ok := w.Node(id).(*primary.Server)
	return ok && s.Leads()
}
