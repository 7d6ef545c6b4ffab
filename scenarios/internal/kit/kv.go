package kit

import (
	"slices"
	"time"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/internal/plan/settings"
	"distsim/nodes/kv"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// The key-value scenarios share their workload, network and judge: clients ask
// a replicated store, Porcupine decides whether the answers are those of one.

// Linearizable is the property that the store promises.
const Linearizable = "linearizable"

// KVParams are the knobs of every key-value scenario.
func KVParams(nodes string, minNodes int64) []engine.Param {
	return []engine.Param{
		{Name: "nodes", Default: nodes, Min: minNodes, Max: 99, Help: "servers"},
		{Name: "clients", Default: "3", Min: 1, Max: 99, Help: "clients, each with one operation at a time"},
		{Name: "keys", Default: "4", Min: 1, Max: 1000, Help: "keys that the clients share"},
		{Name: "ops", Default: "200", Min: 1, Max: 1_000_000, Help: "operations in total, spread evenly over the clients"},
	}
}

// LAN is the network that the key-value scenarios run on: 1 to 10 ms, one
// message in a hundred lost.
func LAN() sim.NetConfig {
	return sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 10*time.Millisecond), Loss: 10_000}
}

// Disks sync in 0.5 to 3 ms.
func Disks() sim.DiskConfig {
	return sim.DiskConfig{Sync: sim.Uniform(500*time.Microsecond, 3*time.Millisecond)}
}

// ReadsParam is how gets are answered.
func ReadsParam(mode kv.Reads) engine.Param {
	return engine.Param{Name: "reads", Kind: engine.Choice, Default: mode.String(), Words: kv.ReadsNames()[:kv.ByLease], // leases need another configuration
		Help: "how reads are served: through the log, by read index, or from the leader's memory"}
}

// ReadsOf is the value of the parameter reads.
func ReadsOf(v engine.Values) kv.Reads {
	mode, _ := kv.ParseReads(v.Choice("reads"))
	return mode
}

// AddServers adds servers of the replicated store, under the invariants of their
// Raft group.
func AddServers(b *engine.Build, cfg kv.Config) {
	for range b.Values.Int("nodes") {
		b.World.AddServer(func() sim.Node { return kv.New(cfg) })
	}
	b.World.AddInvariant(kv.Invariants()...)
	b.World.AddInvariant(CatchUp("raft"))
	if facts := settings.Of(b.World); b.Values.Int("nodes") == 1 {
		facts.Unchecked = append(facts.Unchecked, "elections and replication, since the cluster has one server")
	}
}

// AllKinds is a mix with writes of every kind.
var AllKinds = kv.Mix{Get: 5, Put: 3, Append: 1, Delete: 1, CAS: 1}

// AddKVClients adds the clients of the workload, with writes of every kind.
func AddKVClients(b *engine.Build, think sim.Dist) { AddClients(b, think, AllKinds) }

// AddClients adds clients for as many operations as the parameter ops says.
func AddClients(b *engine.Build, think sim.Dist, mix kv.Mix) {
	AddClientsFor(b, b.Values.Int("ops"), think, mix)
}

// AddClientsFor adds clients that share a total of operations.
func AddClientsFor(b *engine.Build, total int, think sim.Dist, mix kv.Mix) {
	n := b.Values.Int("clients")
	for i := range n {
		c := kv.Client{
			Ops:      (total + n - 1 - i) / n,
			Keys:     b.Values.Int("keys"),
			Mix:      mix,
			Think:    think,
			Workload: Listed(b.Workload, Planned),
		}
		b.World.AddClient(c.Node)
	}
	AsksInAll(b, total)
}

// KVLive promises that a core of a majority answers one write. Groups of more than
// nine are left out: with the timing of the paper their elections split too often
// for a bound.
//
// The bound: somebody of the core stands for election at least every 290 ms. It wins,
// and its first heartbeats arrive, unless another of the core stands in the 68 ms
// before that (a round of questions before the vote, with PreVote, a round of votes and
// the heartbeat: five messages of 10 ms and their syncs of 3 ms, and slack), or a
// message of the round is lost (at most 24 of 1 %). With k servers in the core a round
// succeeds with a chance of (1 − 68/140)ᵏ · 0.78 or more: 0.1 for three, 0.028 for five,
// if it is one whose log is up to date; at least every k-th is. So 1,000 rounds, 290 s,
// fail all with a chance below (1 − 0.1/3)¹⁰⁰⁰ < 1e-14 for five servers. For nine it
// takes 3,800, 1,100 s. The client needs at most 300 ms for each server that does not
// answer, and as much again for what the network loses: 6 s. Runs need about 2 s in
// fact (TestSweepProgressBound).
func KVLive(nodes int) *engine.Liveness {
	if nodes > 9 {
		return nil
	}
	bound := Seconds(300)
	if nodes > 5 {
		bound = Seconds(1200)
	}
	return &engine.Liveness{Core: faults.AnyOf(nodes/2 + 1), Bound: bound, Probe: KVProbe, Cuts: CutsLive(nodes),
		Why: "1,000 elections of 290 ms that each succeed with probability 0.1/3 or more (nine servers: 3,800 with 0.028/5), plus 6 s for the client to find the leader; false alarm below 1e-9"}
}

// CutsLive promises the same while partial cuts last, if all servers have PreVote and CheckQuorum. All
// of them stand for election then: with k of them a round succeeds with a chance of (1 − 68/140)ᵏ · 0.78/k
// or more. That takes 3,800 rounds for five servers and 20,000 for seven, of 290 ms each.
func CutsLive(nodes int) *faults.UnderCuts {
	if nodes > 7 {
		return nil
	}
	bound := Seconds(1200)
	if nodes > 5 {
		bound = Seconds(6000)
	}
	return &faults.UnderCuts{Bound: bound, If: allKeepLeaders}
}

// allKeepLeaders reports whether all servers that run have PreVote and CheckQuorum.
func allKeepLeaders(w *sim.World) bool {
	return !slices.ContainsFunc(w.Servers(), func(id sim.NodeID) bool {
		s, ok := w.Node(id).(*kv.Server)
		return w.Up(id) && (!ok || s.Raft() == nil || !s.Raft().KeepsLeader())
	})
}

// KVProbe adds a client that writes once.
func KVProbe(b *engine.Build, patience time.Duration) sim.NodeID {
	c := kv.Client{Ops: 1, Keys: b.Values.Int("keys"), Mix: kv.Mix{Put: 1}, Deadline: patience}
	return b.World.AddClient(c.Node)
}

// Planned is a listed operation in the store's terms. A client lets a compare-and-swap
// without a value expect what it saw last, unless the plan says what to expect.
func Planned(c faults.Call) kv.Planned {
	if c.Op.Kind == ops.CAS && c.Op.Expect != "" && c.Op.Value == "" {
		c.Op.Value = c.ID.String()
	}
	return kv.Planned{ID: c.ID, Op: c.Op, At: time.Duration(c.At)}
}

// JudgeKV decides whether the history is that of one store.
func JudgeKV(_ engine.Values, w *sim.World) ([]checker.Result, error) {
	return JudgeKeys(w, kv.Applied(w))
}

// JudgeKeys does so with an order that the servers propose; nil: none.
func JudgeKeys(w *sim.World, propose func([]history.Op) []int) ([]checker.Result, error) {
	store := spec.KV()
	store.Propose = propose
	results, err := checker.Linearizable(w.History(), store, 0)
	if err != nil {
		return nil, err
	}
	merged := checker.Merge(results)
	merged.Property = Linearizable
	return []checker.Result{merged}, nil
}
