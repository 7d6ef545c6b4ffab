package shard_test

import (
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/dev/testlevel"
	"distsim/nodes/shard"
	"distsim/nodes/twopc"
	"distsim/sim"
	"distsim/sim/history"
)

// bank is a store of accounts with transactions on all of its shards.
func bank(t testing.TB, seed uint64) (*cluster, twopc.Client) {
	cfg := shard.Config{Groups: 3, Cuts: []string{"a3", "a5"}, Transactions: true, Initial: 100, Chunk: 1}
	c := newCluster(t, 5, lan(seed), cfg)
	return c, twopc.Client{Config: cfg.Bank(6, 5), Ops: 40, Audits: 2, Width: 3, Think: sim.Uniform(0, 100*time.Millisecond)}
}

func (c *cluster) judgeBank() {
	c.Helper()
	results, err := checker.Linearizable(c.History(), spec.Bank(twopc.AccountNames(6), 100), 0)
	if err != nil {
		c.Fatal(err)
	}
	if r := checker.Merge(results); r.Verdict != checker.Holds {
		c.Errorf("seed %d: %v: %s", c.Seed(), r.Verdict, r.Detail)
	}
}

// Money moves between accounts in several shards while the shards move between groups.
func TestTransactionsOnMovingShards(t *testing.T) {
	for seed := uint64(1); seed <= testlevel.Size[uint64](1, 3); seed++ {
		c, client := bank(t, seed)
		for range 3 {
			c.AddClient(client.Node)
		}
		c.AddClient(shard.Operator{Config: c.cfg, Changes: 10, Pause: sim.Uniform(0, 200*time.Millisecond)}.Node)
		c.RunClients(sim.Time(time.Minute))
		if ok := history.Count(c.History()).OK; ok < 100 {
			t.Errorf("seed %d: %d of 120 transactions were decided, want 100 or more", seed, ok)
		}
		c.judgeBank()
	}
}
