package shard_test

import (
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
	"distsim/nodes/kv"
	"distsim/nodes/shard"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// Clients find the owners of their keys, whatever the number of servers and groups.
func TestStaticMapServes(t *testing.T) {
	for servers := 1; servers <= 6; servers++ {
		cfg := shard.Config{Groups: servers, Cuts: []string{"k2", "k4", "k6"}}
		c := newCluster(t, servers, lan(uint64(servers)), cfg)
		c.addClients(3, 40, 8)
		c.RunClients(sim.Time(time.Minute))
		simtest.History(t, c.World).OK().Want(120)
		c.judge()
	}
}

// Shards move while clients use them.
func TestMoves(t *testing.T) {
	for seed := uint64(1); seed <= testlevel.Size[uint64](1, 3); seed++ {
		cfg := shard.Config{Groups: 3, Cuts: []string{"k2", "k4", "k6"}, Chunk: 1}
		c := newCluster(t, 5, lan(seed), cfg)
		c.addClients(3, 100, 8)
		c.AddClient(shard.Operator{Config: cfg, Changes: 10, Pause: sim.Uniform(0, 100*time.Millisecond)}.Node)
		c.RunClients(sim.Time(time.Minute))
		simtest.History(t, c.World).OK().Want(300)
		c.judge()
	}
}

// A replica answers gets from its memory when the group has lost its majority, and nothing else is
// answered.
func TestReplicasAnswerWithoutAMajority(t *testing.T) {
	cfg := shard.Config{Reads: kv.FromMemory}
	c := newCluster(t, 3, lan(1), cfg)
	c.AddClient(shard.Client{Config: cfg, Ops: 10, Mix: kv.Mix{Put: 1}}.Node)
	c.RunClients(sim.Time(time.Minute))
	c.run(time.Second)
	c.Crash(sim.Server(1), sim.LoseAll)
	c.Crash(sim.Server(2), sim.LoseAll)
	c.AddClient(shard.Client{Config: cfg, Ops: 1, Mix: kv.Mix{Get: 1}}.Node)
	c.AddClient(shard.Client{Config: cfg, Ops: 1, Mix: kv.Mix{Put: 1}}.Node)
	c.RunClients(c.Now() + sim.Time(time.Minute))
	h := c.History()
	if get := h[10]; get.Outcome != history.OK || get.Output != (ops.Result{Value: "c1#10", Found: true}) {
		t.Errorf("%v: %v %v, want the latest value", get.Call(), get.Outcome, get.Output)
	}
	if put := h[11]; put.Outcome != history.Unknown {
		t.Errorf("%v: %v, want unknown", put.Call(), put.Outcome)
	}
}
