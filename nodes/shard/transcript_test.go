package shard_test

import (
	"bytes"
	"testing"
	"time"

	"distsim/internal/describe/transcript"
	"distsim/internal/dev/golden"
	"distsim/nodes/client"
	"distsim/nodes/shard"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// A shard moves from g1 to g2 while c1 uses it. Each group has one member, so the story is about the
// move alone.
func TestShardTranscripts(t *testing.T) {
	cfg := shard.Config{Groups: 2, Replicas: 1, Cuts: []string{"k5"}, Chunk: 2}
	c := newCluster(t, 2, sim.Config{Records: true, FreezeCheck: true,
		Net:  sim.NetConfig{Latency: sim.Fixed(5 * time.Millisecond)},
		Disk: sim.DiskConfig{Sync: sim.Fixed(time.Millisecond)}}, cfg)
	list := client.List[ops.Op]{}
	for n, op := range []ops.Op{
		{Kind: ops.Put, Key: "k1", Value: "a"},
		{Kind: ops.Put, Key: "k2", Value: "b"},
		{Kind: ops.Put, Key: "k3", Value: "c"},
		{Kind: ops.Append, Key: "k1", Value: "+"},
		{Kind: ops.Get, Key: "k1"},
	} {
		at := []int{300, 0, 0, 393, 0}[n]
		list = append(list, client.Planned[ops.Op]{ID: history.ID{Client: 1, N: n + 1}, Op: op, At: time.Duration(at) * time.Millisecond})
	}
	c.AddClient(shard.Client{Config: cfg, Workload: &list}.Node)
	move := func(*sim.Proc, *shard.Map) shard.Change {
		return shard.Change{Kind: shard.Move, Shard: 1, Epoch: 1, Group: 2}
	}
	c.AddClient(shard.Operator{Config: cfg, Changes: 1, Draw: move, Pause: sim.Fixed(390 * time.Millisecond)}.Node)
	c.RunClients(sim.Time(time.Second))
	c.judge()
	var got bytes.Buffer
	if err := transcript.Prose(&got, c.Trace(), transcript.Options{Talk: true, Fields: []string{"map", "moves", "handover"}}); err != nil {
		t.Fatal(err)
	}
	golden.InOrder(t, got.String(), "g1 copies shard 1", `append(k1,"+") -> ok`, "g1 seals shard 1", "refused: n1 leads, g2 owns", "g2 owns shard 1", `get(k1) -> "a+" via n2`)
	golden.Compare(t, "shard/a-shard-moves.txt", got.Bytes())
}
