package shard

import (
	"math"
	"slices"
	"time"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/nodes/shard"
	"distsim/nodes/twopc"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// The load that is too much for one leader, on more and more shards: each has a leader of its own.

// staleReads is the share of reads that returned a value which had been replaced before they began.
const staleReads = "stale reads"

func shardScaling() *engine.Scenario {
	return &engine.Scenario{
		Name:     "shard-scaling",
		Shows:    "throughput on 1 to 16 shards",
		Problems: []string{"single-writer"},
		Twin:     "single-writer",
		Params: append([]engine.Param{
			{Name: "nodes", Default: "16", Min: 1, Max: 99, Help: "servers"},
			{Name: "shards", Default: "4", Min: 1, Max: 64, Help: "shards, each on a Raft group of three servers"},
			{Name: "clients", Default: "400", Min: 1, Max: 10_000, Help: "clients, each with one operation at a time and no think time"},
			{Name: "ops", Default: "6000", Min: 1, Max: 1_000_000, Help: "operations in total, spread evenly over the clients"},
			{Name: "keys", Default: "1000", Min: 1, Max: 100_000, Help: "keys that the clients share"},
			{Name: "hot", Default: "0", Max: 100, Help: "percentage of operations on one hot key"},
			{Name: "crossing", Default: "0", Max: 100, Help: "percentage of clients that transfer money between two accounts, in any shards"},
			{Name: "accounts", Default: "1000", Min: 2, Max: 10_000, Help: "accounts for the transfers"},
			kit.ReadsParam(kv.FromLog),
		}, capacityParams()...),
		Declare: declareScaling,
		Config:  loadedWorld,
		Build:   buildShardScaling,
		Judge:   judgeMixed,
		Vary: &engine.Vary{Param: "shards", Values: []string{"1", "2", "4", "8", "16"}, Seeds: 3,
			Measures: []string{answeredPerSecond, kit.Latency, staleReads}, Tails: true},
		Operations: ops.Vocabulary{},
	}
}

func declareScaling(v engine.Values) engine.Declaration {
	d := engine.Declaration{Properties: []engine.Declared{{Property: kit.Linearizable, Promise: engine.Holds}}, Chaos: loadFrom(v), Quiet: 10 * time.Minute}
	if kit.ReadsOf(v) == kv.FromMemory {
		d.Properties = []engine.Declared{{Property: kit.Linearizable, Promise: engine.Open}}
	}
	return d
}

func buildShardScaling(b *engine.Build) {
	v := b.Values
	cfg := shard.Config{Groups: v.Int("shards"), Cuts: scalingCuts(v), Raft: raftUnderLoad(v),
		Reads: kit.ReadsOf(v), Transactions: v.Int("crossing") > 0, Initial: kit.InitialBalance, Every: time.Second}
	for range v.Int("nodes") {
		b.World.AddServer(shard.New(cfg))
	}
	b.World.AddInvariant(shard.Invariants(cfg)...)
	b.World.AddInvariant(kit.CatchUp(cfg.Parts()...))
	limit(b)
	n, total := v.Int("clients"), v.Int("ops")
	for i := range n {
		asks := (total + n - 1 - i) / n
		if i%100 < v.Int("crossing") {
			b.World.AddClient(twopc.Client{Config: cfg.Bank(v.Int("accounts"), v.Int("nodes")), Ops: asks, Most: 1,
				From: loadFrom(v), Timeout: patience, Deadline: patience}.Node)
		} else {
			b.World.AddClient(shard.Client{Config: cfg, Ops: asks, Draw: drawUser(v),
				From: loadFrom(v), Timeout: patience, Deadline: patience}.Node)
		}
	}
	kit.AsksInAll(b, total)
	b.Ratio(answeredPerSecond, func() (num, den int64) { return throughput(b.World.History()) })
	kit.SampleLatency(b)
	b.Ratio(staleReads, func() (num, den int64) { return countStale(b.World.History()) })
}

// throughput is how many operations were answered in how many seconds, until nine of ten were: by then
// the first clients may be done.
func throughput(h []history.Op) (answers, seconds int64) {
	var at []time.Duration
	first := time.Duration(math.MaxInt64)
	for i := range h {
		first = min(first, h[i].InvokedAt)
		if h[i].Outcome == history.OK {
			at = append(at, h[i].ReturnedAt)
		}
	}
	slices.Sort(at)
	n := len(at) * 9 / 10
	if n == 0 {
		return 0, 0
	}
	return int64(n) * 1000, int64((at[n-1] - first) / time.Millisecond)
}

// scalingCuts gives each group as many of the keys as of the accounts.
func scalingCuts(v engine.Values) []string {
	keys := cuts(keyNames(v.Int("keys")), v.Int("shards"))
	if v.Int("crossing") == 0 {
		return keys
	}
	return slices.Concat(cuts(twopc.AccountNames(v.Int("accounts")), v.Int("shards")), []string{"k"}, keys)
}

// drawUser reads or writes any key, or the hot one.
func drawUser(v engine.Values) func(*sim.Proc) ops.Op {
	mix := kv.Mix{Get: 1, Put: 1}
	return func(p *sim.Proc) ops.Op {
		keys := v.Int("keys")
		if p.Intn("hot", 100) < v.Int("hot") {
			keys = 1
		}
		return mix.Draw(p, keys)
	}
}

// judgeMixed decides whether the store's operations are those of one store, and the transactions those
// of one bank.
func judgeMixed(v engine.Values, w *sim.World) ([]checker.Result, error) {
	var store, bank []history.Op
	for _, op := range w.History() {
		if _, transaction := op.Input.(ops.Transaction); transaction {
			bank = append(bank, op)
		} else {
			store = append(store, op)
		}
	}
	results, err := checker.Linearizable(store, spec.KV(), 0)
	if err != nil {
		return nil, err
	}
	answers := checker.Merge(results)
	answers.Property = kit.Linearizable
	if results, err = checker.Linearizable(bank, spec.Bank(twopc.AccountNames(v.Int("accounts")), kit.InitialBalance), 0); err != nil {
		return nil, err
	}
	money := checker.Merge(results)
	money.Property = kit.Serializable
	return []checker.Result{answers, money}, nil
}

// countStale counts reads that returned a value which another had replaced before they began. Each put
// writes a value of its own.
func countStale(h []history.Op) (stale, reads int64) {
	writes := map[string][]history.Op{}
	for _, o := range h {
		if in, ok := o.Input.(ops.Op); ok && in.Kind == ops.Put {
			writes[in.Key] = append(writes[in.Key], o)
		}
	}
	for _, o := range h {
		if in, ok := o.Input.(ops.Op); ok && in.Kind == ops.Get && o.Outcome == history.OK {
			reads++
			if replaced(writes[in.Key], o.Output.(ops.Result), o.Invoked) {
				stale++
			}
		}
	}
	return stale, reads
}

// replaced reports whether a write that followed the one of a value had been acknowledged by an instant.
func replaced(writes []history.Op, got ops.Result, by uint64) bool {
	var written uint64 // when the value was acknowledged; absent keys are as old as the run
	for _, w := range writes {
		switch {
		case !got.Found || w.Input.(ops.Op).Value != got.Value:
		case w.Outcome != history.OK:
			return false
		default:
			written = w.Returned
		}
	}
	for _, w := range writes {
		if w.Outcome == history.OK && w.Invoked > written && w.Returned < by {
			return true
		}
	}
	return false
}
