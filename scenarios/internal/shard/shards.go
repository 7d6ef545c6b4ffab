package shard

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/nodes/shard"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// The sharded store: its keys are spread over several Raft groups, and move between them.

// shardScenario is the store with all that it can do, under every fault it tolerates.
func shardScenario() *engine.Scenario {
	s := shardFamily("shard", "a sharded store under all tolerated faults", declareShards, func(v engine.Values) shard.Config {
		cfg := shardConfig(v)
		cfg.Policy = shard.Policy{MaxKeys: 5, MaxLoad: 12, MinKeys: 4, Balance: true, Every: 300 * time.Millisecond}
		return cfg
	})
	s.Problems = []string{"data-inconsistency"}
	s.Params = kit.Drawing(s.Params, shardDraws())
	return kit.Marked(s, "split", "merge", "move", "moved")
}

// shardDraws is what hunts draw of a sharded store.
func shardDraws() kit.Draws {
	return kit.Draws{"nodes": kit.Counts(3, 4, 5, 5, 6), "groups": kit.Counts(1, 2, 3, 3, 4), "replicas": kit.Counts(1, 2, 3, 3, 5),
		"clients": kit.Counts(1, 3, 3, 5), "keys": kit.Counts(3, 9, 9, 20), "reads": {"log", "log", "index"}, "snapshots": kit.Counts(0, 0, 5)}
}

// shardMove moves shards again and again.
func shardMove() *engine.Scenario {
	s := shardFamily("shard-move", "a shard's old owner rejects late writes", declareMoves, shardConfig)
	s.Problems, s.Twin = []string{"single-writer", "data-inconsistency"}, "shard-stale-owner"
	s.Tolerates = append(s.Tolerates, "clock-jumps")
	s.Params = kit.Drawing(s.Params, shardDraws())
	return s
}

// shardStaleOwner is the same with groups that execute what they still have the data for.
func shardStaleOwner() *engine.Scenario {
	s := shardFamily("shard-stale-owner", "a shard's old owner still accepts writes", declareStaleOwner, func(v engine.Values) shard.Config {
		cfg := shardConfig(v)
		cfg.Owner = shard.Holder
		return cfg
	})
	s.Problems, s.Twin = []string{"single-writer", "data-inconsistency"}, "shard-move"
	return s
}

// shardSplit begins with one shard. Its clients favour ten keys, and others after a while.
func shardSplit() *engine.Scenario {
	s := shardFamily("shard-split", "hot shards split and move, cold ones merge", declareShards, func(v engine.Values) shard.Config {
		cfg := shardConfig(v)
		cfg.Cuts = nil
		cfg.Policy = shard.Policy{MaxKeys: 12, MaxLoad: 12, MinKeys: 8, Balance: true, Every: 200 * time.Millisecond}
		return cfg
	})
	s.Problems = []string{"data-inconsistency"}
	kit.Defaults(s.Params, engine.Value{Name: "keys", Text: "40"}, engine.Value{Name: "ops", Text: "300"}, engine.Value{Name: "moves", Text: "0"})
	return kit.Marked(s, "split", "merge", "move", "moved")
}

func shardFamily(name, shows string, declare func(engine.Values) engine.Declaration, config func(engine.Values) shard.Config) *engine.Scenario {
	return &engine.Scenario{
		Name:   name,
		Shows:  shows,
		Params: shardParams(),
		Declare: func(v engine.Values) engine.Declaration {
			d := declare(v)
			d.Live = shardLive(v, config(v))
			return d
		},
		Config: func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Build: func(b *engine.Build) {
			cfg := config(b.Values)
			addShardServers(b, cfg)
			addShardClients(b, cfg)
		},
		Judge:      judgeShards,
		Operations: ops.KV(),
		Tolerates:  []string{kit.AllDown, kit.ClockRates},
	}
}

// groupParams are the size of the store.
func groupParams() []engine.Param {
	return []engine.Param{
		{Name: "nodes", Default: "5", Min: 1, Max: 99, Help: "servers"},
		{Name: "groups", Default: "3", Min: 1, Max: 99, Help: "Raft groups that store shards"},
		{Name: "replicas", Default: "3", Min: 1, Max: 9, Help: "servers in each group"},
		kit.SnapshotsParam("0"),
	}
}

func shardParams() []engine.Param {
	reads := kit.ReadsParam(kv.FromLog)
	reads.Help = "how reads are served: through the log, by read index, or from the memory of any replica"
	return append(groupParams(), []engine.Param{
		{Name: "clients", Default: "3", Min: 1, Max: 99, Help: "clients, each with one operation at a time"},
		{Name: "keys", Default: "9", Min: 1, Max: 1000, Help: "keys that the clients share"},
		{Name: "ops", Default: "200", Min: 1, Max: 1_000_000, Help: "operations in total, spread evenly over the clients"},
		{Name: "moves", Default: "10", Min: 0, Max: 10_000, Help: "shard moves, performed one after another"},
		reads,
	}...)
}

// shardConfig has a shard for each group.
func shardConfig(v engine.Values) shard.Config {
	return shard.Config{Groups: v.Int("groups"), Replicas: v.Int("replicas"), Cuts: cuts(keyNames(v.Int("keys")), v.Int("groups")), Reads: kit.ReadsOf(v), Chunk: 2}
}

// keyNames lists k1 … kN.
func keyNames(n int) []string {
	all := make([]string, n)
	for i := range all {
		all[i] = "k" + strconv.Itoa(i+1)
	}
	return all
}

// cuts divides keys into so many shards of equal size, or fewer if there are not enough keys.
func cuts(keys []string, shards int) (at []string) {
	slices.Sort(keys)
	for i := 1; i < shards; i++ {
		at = append(at, keys[i*len(keys)/shards])
	}
	return slices.Compact(at)
}

func declareShards(v engine.Values) engine.Declaration {
	d := engine.Declaration{
		Model:      shardModel(v),
		Properties: []engine.Declared{{Property: kit.Linearizable, Promise: engine.Holds}},
		Chaos:      6 * time.Second,
		Quiet:      30 * time.Second,
	}
	if kit.ReadsOf(v) == kv.FromMemory {
		d.Properties = []engine.Declared{{Property: kit.Linearizable, Promise: engine.Open}}
	}
	return d
}

// declareMoves is with the faults that take a leader away in the middle of a move.
func declareMoves(v engine.Values) engine.Declaration {
	d := declareShards(v)
	d.Model.Kinds = []faults.Kind{"isolate", "partition", "partition_one_way", "loss", "delay", "duplicate", "crash", "pause"}
	if v.Int("groups") > 1 && v.Int("moves") > 0 {
		d.Marks = []string{"move", "moved"}
	}
	return d
}

// declareStaleOwner: whatever moves has two owners for a while.
func declareStaleOwner(v engine.Values) engine.Declaration {
	d := declareMoves(v)
	if v.Int("groups") > 1 && v.Int("moves") > 0 {
		d.Properties = []engine.Declared{
			{Property: kit.Linearizable, Promise: engine.SometimesFails},
			{Property: "shard.one-owner", Promise: engine.SometimesFails},
			{Property: "shard.handover", Promise: engine.SometimesFails},
		}
	}
	return d
}

// shardLive promises that one write is answered while every group has a majority. The shard may be on
// its way from one group to another: both must elect a leader, which kvLive gives a bound for, and the
// rest of the shard must arrive. A piece that is lost is sent again after 300 ms, to another member:
// for 500 pieces, of which one in fifty is lost and takes up to nine members, that is 30 s.
func shardLive(v engine.Values, cfg shard.Config) *engine.Liveness {
	replicas := min(v.Int("replicas"), v.Int("nodes"))
	live := kit.KVLive(replicas)
	if live == nil {
		return nil
	}
	live.Core = faults.AnyOf(v.Int("nodes") - (replicas-1)/2)
	live.Bound *= 2
	live.Why = "elections in two groups, each with the bound of scenario raft, plus 30 s to move a shard between them; false alarm below 1e-9"
	live.Probe = func(b *engine.Build, patience time.Duration) sim.NodeID {
		return b.World.AddClient(shard.Client{Config: cfg, Ops: 1, Keys: b.Values.Int("keys"), Mix: kv.Mix{Put: 1}, Deadline: patience}.Node)
	}
	return live
}

// shardModel is what each of the groups must survive.
func shardModel(v engine.Values) faults.Model {
	m := kit.RaftModel(v.Int("nodes"))
	m.MaxDown = max(1, (min(v.Int("replicas"), v.Int("nodes"))-1)/2)
	m.Types = []string{"g1/raft.Append", "g1/raft.AppendReply", "shard.Copy", "shard.CopyReply", "shard.Change"}
	m.Moments = []faults.Moment{{Of: sim.Syncing}, {Of: sim.Synced}, {Of: sim.Timeout},
		{Of: sim.Syncing, Name: "shard.CopyReply"}, {Of: sim.Synced, Name: "shard.CopyReply"},
		{Of: sim.Timeout, Name: "g1/raft.electionDue"}}
	return m
}

func addShardServers(b *engine.Build, cfg shard.Config) {
	cfg.Raft.SnapshotEvery = b.Values.Int("snapshots")
	next := cfg
	next.Raft.PreVote, next.Raft.CheckQuorum = true, true
	for range b.Values.Int("nodes") {
		id := b.World.AddServer(shard.New(cfg))
		b.World.AddBuild(id, kit.NextBuild, shard.New(next))
	}
	b.World.AddInvariant(shard.Invariants(cfg)...)
	b.World.AddInvariant(kit.CatchUp(cfg.Parts()...))
	movesEnd(b)
}

func addShardClients(b *engine.Build, cfg shard.Config) {
	n, total := b.Values.Int("clients"), b.Values.Int("ops")
	draw := drawHot(b.Values.Int("keys"))
	for i := range n {
		b.World.AddClient(shard.Client{
			Config:   cfg,
			Ops:      (total + n - 1 - i) / n,
			Draw:     draw,
			Think:    sim.Uniform(0, 40*time.Millisecond),
			Workload: kit.ListOf[ops.Op](b.Workload),
		}.Node)
	}
	kit.AsksInAll(b, total)
	addOperator(b, cfg)
}

// addOperator adds an administrator who moves shards.
func addOperator(b *engine.Build, cfg shard.Config) {
	if moves := b.Values.Int("moves"); moves > 0 {
		b.World.AddClient(shard.Operator{Config: cfg, Changes: moves, Pause: sim.Uniform(0, 300*time.Millisecond), Limit: time.Second}.Node)
	}
}

// drawHot draws operations of all kinds. If there are keys from k20 on, three in four go to ten keys
// that follow each other, and every second to the next ten.
func drawHot(keys int) func(*sim.Proc) ops.Op {
	mix := kv.Mix{Get: 5, Put: 3, Append: 1, Delete: 1, CAS: 1}
	return func(p *sim.Proc) ops.Op {
		op := mix.Draw(p, keys)
		if keys >= 20 && p.Intn("hot", 4) > 0 {
			tens := 1 + int(p.Elapsed()/time.Second)%(keys/10-1)
			op.Key = fmt.Sprintf("k%d%d", tens, p.Intn("hot key", 10))
		}
		return op
	}
}

// judgeShards decides whether the history is that of one store.
func judgeShards(_ engine.Values, w *sim.World) ([]checker.Result, error) {
	return kit.JudgeKeys(w, nil)
}
