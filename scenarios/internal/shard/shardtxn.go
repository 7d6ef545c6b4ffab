package shard

import (
	"time"

	"distsim/internal/hunt/engine"
	"distsim/nodes/shard"
	"distsim/nodes/twopc"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// shardTxn is a bank whose accounts are spread over shards that move. Each group is a participant of
// two-phase commit, and the directory's servers coordinate.
func shardTxn() *engine.Scenario {
	return &engine.Scenario{
		Name:     "shard-txn",
		Shows:    "2PC across shards while they move",
		Problems: []string{"data-inconsistency"},
		Params: kit.Drawing(append(groupParams(), []engine.Param{
			{Name: "clients", Default: "4", Min: 1, Max: 99, Help: "clients, each with one transaction at a time"},
			{Name: "accounts", Default: "9", Min: 2, Max: 1000, Help: "bank accounts, each with an initial balance of 100"},
			{Name: "ops", Default: "80", Min: 1, Max: 100_000, Help: "transactions in total, spread evenly over the clients"},
			{Name: "audits", Default: "1", Max: 10, Help: "audits (reads of all accounts) per ten transactions; the rest are transfers"},
			{Name: "width", Default: "3", Min: 2, Max: 20, Help: "maximum accounts per transfer"},
			{Name: "moves", Default: "5", Min: 0, Max: 10_000, Help: "shard moves, performed one after another"},
		}...), kit.Draws{"nodes": kit.Counts(3, 4, 5, 5, 6), "groups": kit.Counts(1, 2, 3, 3), "replicas": kit.Counts(1, 2, 3, 3), "clients": kit.Counts(1, 4, 4),
			"accounts": kit.Counts(4, 9, 9, 20), "width": kit.Counts(2, 3, 3, 5)}),
		Declare: func(v engine.Values) engine.Declaration {
			d := engine.Declaration{
				Model:      shardModel(v),
				Properties: []engine.Declared{{Property: kit.Serializable, Promise: engine.Holds}, {Property: kit.Conserved, Promise: engine.Holds}},
				Chaos:      6 * time.Second,
				Quiet:      30 * time.Second,
			}
			d.Model.Types = append(d.Model.Types, "shard.ToGroup", "shard.FromGroup")
			return d
		},
		Config:         func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Build:          buildShardTxn,
		Judge:          kit.JudgeBank,
		Operations:     ops.Bank(),
		CheckOperation: kit.AccountsExist,
		Tolerates:      []string{kit.AllDown, kit.ClockRates},
	}
}

func buildShardTxn(b *engine.Build) {
	v := b.Values
	cfg := shard.Config{Groups: v.Int("groups"), Replicas: v.Int("replicas"), Chunk: 2, Transactions: true, Initial: kit.InitialBalance,
		Cuts: cuts(twopc.AccountNames(v.Int("accounts")), v.Int("groups"))}
	addShardServers(b, cfg)
	n, total := v.Int("clients"), v.Int("ops")
	for i := range n {
		b.World.AddClient(twopc.Client{
			Config: cfg.Bank(v.Int("accounts"), v.Int("nodes")),
			Ops:    (total + n - 1 - i) / n, Audits: v.Int("audits"), Width: v.Int("width"),
			Think:    sim.Uniform(0, 100*time.Millisecond),
			Workload: kit.ListOf[ops.Transaction](b.Workload),
		}.Node)
	}
	kit.AsksInAll(b, total)
	addOperator(b, cfg)
}
