package consistency

import (
	"slices"
	"time"

	"distsim/checker"
	"distsim/checker/levels"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/nodes/kv/causal"
	"distsim/nodes/kv/eventual"
	"distsim/nodes/kv/sequential"
	"distsim/nodes/raft"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// The ladder of consistency: one workload and one partition, on stores that promise more and more.
// What a client may rely on is paid for in latency, messages and, on the smaller side of a partition,
// answers.

// ladderStores are the stores by what they promise, the weakest first.
var ladderStores = []string{"eventual", "causal", "sequential", "linearizable"}

// Measures of the ladder: shares of operations, and of runs.
const (
	messagesPerOp     = "messages per op"
	answeredLarger    = "majority answers"
	answeredSmaller   = "minority answers"
	keptSessions      = "sessions"
	ladderPartitionAt = time.Second
	ladderPartition   = 2 * time.Second
)

func kvLadder() *engine.Scenario {
	return &engine.Scenario{
		Name:     "kv-ladder",
		Shows:    "latency and availability by consistency level",
		Problems: []string{"data-inconsistency"},
		Params: append(kit.Defaults(storeParams(), engine.Value{Name: "ops", Text: "240"}),
			engine.Param{Name: "store", Kind: engine.Choice, Default: "causal", Words: ladderStores, Help: "the consistency level of the store"}),
		Declare:    declareLadder,
		Config:     func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Script:     splitLadder,
		Build:      buildLadder,
		Operations: plainOps(),
		Vary: &engine.Vary{Param: "store", Values: ladderStores, Seeds: 100, Measures: []string{kit.Latency, messagesPerOp,
			answeredLarger, answeredSmaller, keptSessions, "causal", "sequential", "linearizable"}},
	}
}

// declareLadder promises each store's level and those below; what lies above may hold or not.
func declareLadder(v engine.Values) engine.Declaration {
	d := engine.Declaration{Model: storeModel(v.Int("nodes")), Chaos: 6 * time.Second, Quiet: 30 * time.Second}
	promised := map[string]levels.Level{"causal": levels.Causal, "sequential": levels.Sequential, "linearizable": levels.Linearizable}
	for _, l := range levels.All() {
		promise := engine.Open
		if highest, some := promised[v.Choice("store")]; some && l <= highest {
			promise = engine.Holds
		}
		d.Properties = append(d.Properties, engine.Declared{Property: l.String(), Promise: promise})
	}
	return d
}

// sides are the servers and clients on the two sides of the partition, the smaller one first. Clients
// are on the side of their own replica.
func sides(v engine.Values) [2][]sim.NodeID {
	nodes := v.Int("nodes")
	smaller := (nodes - 1) / 2
	var out [2][]sim.NodeID
	for _, id := range append(kit.Servers(1, nodes), kit.Clients(v.Int("clients"))...) {
		side := 1
		if (id.Ordinal()-1)%nodes < smaller {
			side = 0
		}
		out[side] = append(out[side], id)
	}
	return out
}

// splitLadder cuts the two sides apart. At the end of it the servers of the smaller side are paused, so
// that their clients turn to replicas that have not heard of what they did.
func splitLadder(v engine.Values, _ uint64) []faults.Entry {
	s := sides(v)
	const early, pause = 200 * time.Millisecond, 1500 * time.Millisecond
	return []faults.Entry{
		{Fault: faults.Partition{Groups: s[:]}, At: sim.Time(ladderPartitionAt), For: ladderPartition},
		{Fault: faults.Pause{Target: faults.On(kit.Servers(1, (v.Int("nodes")-1)/2)...)}, At: sim.Time(ladderPartitionAt + ladderPartition - early), For: pause},
	}
}

// buildLadder adds the store, its clients and what is measured of them.
func buildLadder(b *engine.Build) {
	order := addLadderStore(b)
	var results []checker.Result
	b.JudgeBy(func() (_ []checker.Result, err error) {
		opt := levels.Options{}
		if order != nil {
			opt.Writes = order(b.World)
		}
		results, err = levels.Judge(b.World.History(), opt)
		return results, err
	})
	messages := 0
	b.World.AddInvariant(sim.ObserveSends(func(*sim.World, sim.NodeID, sim.NodeID, sim.Message) { messages++ }))
	kit.SampleLatency(b)
	b.Ratio(messagesPerOp, func() (num, den int64) { return int64(messages), int64(len(b.World.History())) })
	for side, name := range []string{answeredSmaller, answeredLarger} {
		b.Ratio(name, func() (num, den int64) { return answeredDuring(b.World.History(), sides(b.Values)[side]) })
	}
	b.Ratio(keptSessions, func() (num, den int64) { return kept(results, levels.All()[:levels.Causal]) })
	for _, l := range []levels.Level{levels.Causal, levels.Sequential, levels.Linearizable} {
		b.Ratio(l.String(), func() (num, den int64) { return kept(results, []levels.Level{l}) })
	}
}

// addLadderStore adds servers and clients. It returns the store's order of writes, if it has one.
func addLadderStore(b *engine.Build) (order func(*sim.World) []history.ID) {
	const deadline = 500 * time.Millisecond // a client that waits longer calls the store unavailable
	add := func(server func() sim.Node, invariants ...sim.Invariant) {
		for range b.Values.Int("nodes") {
			b.World.AddServer(server)
		}
		b.World.AddInvariant(invariants...)
	}
	list := kit.ListOf[ops.Op](b.Workload)
	switch b.Values.Choice("store") {
	case "eventual":
		cfg := eventual.Config{Resolve: eventual.Wall{}, R: 1, W: 1}
		add(cfg.Server, cfg.Converges(b.Values.Int("nodes")))
		addPlainClients(b, func(n, keys int) sim.Node {
			return eventual.Client{Ops: n, Keys: keys, Mix: eventual.Mix{Get: 6, Put: 3, Delete: 1}, Think: storeThink(), Deadline: deadline, Workload: b.Operations()}.Node()
		})
	case "causal":
		add(causal.Config{}.Server, causal.Config{}.Converges(b.Values.Int("nodes")))
		addPlainClients(b, func(n, keys int) sim.Node {
			return causal.Client{Ops: n, Keys: keys, Mix: plainMix, Think: storeThink(), Deadline: deadline, Workload: list}.Node()
		})
	case "sequential":
		add(sequential.New(raft.Config{}), append(sequential.Invariants(), kit.CatchUp("raft"))...)
		addPlainClients(b, func(n, keys int) sim.Node {
			return sequential.Client{Ops: n, Keys: keys, Mix: plainMix, Think: storeThink(), Deadline: deadline, Workload: list, Newest: true}.Node()
		})
		return sequential.Applied
	default:
		add(func() sim.Node { return kv.New(kv.Config{}) }, append(kv.Invariants(), kit.CatchUp("raft"))...)
		addPlainClients(b, func(n, keys int) sim.Node {
			return kv.Client{Ops: n, Keys: keys, Mix: plainMix, Think: storeThink(), Deadline: deadline, Workload: kit.Listed(b.Workload, kit.Planned)}.Node()
		})
	}
	return nil
}

// answeredDuring counts the operations that clients of one side asked during the partition, and those
// that were answered.
func answeredDuring(h []history.Op, side []sim.NodeID) (ok, asked int64) {
	for _, o := range h {
		if o.InvokedAt < ladderPartitionAt || o.InvokedAt >= ladderPartitionAt+ladderPartition || !slices.Contains(side, sim.Client(o.ID.Client)) {
			continue
		}
		asked++
		if o.Outcome == history.OK {
			ok++
		}
	}
	return ok, asked
}

// kept is 1 of 1 if all of some levels held in a run.
func kept(results []checker.Result, some []levels.Level) (kept, of int64) {
	kept = 1
	for _, r := range results {
		if l, _ := levels.Parse(r.Property); slices.Contains(some, l) && r.Verdict != checker.Holds {
			kept = 0
		}
	}
	return kept, 1
}
