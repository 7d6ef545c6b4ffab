package consistency

import (
	"time"

	"distsim/checker"
	"distsim/checker/levels"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/nodes/kv/causal"
	"distsim/nodes/kv/sequential"
	"distsim/nodes/raft"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Stores between eventual consistency and linearizability. Each is judged by the level that it
// promises and those below.

// plainOps are the operations of stores that only keep values.
func plainOps() ops.Vocabulary {
	return ops.Vocabulary{ops.Op{Kind: ops.Get}, ops.Op{Kind: ops.Put}, ops.Op{Kind: ops.Delete}}
}

// plainMix reads mostly, as old values are seen by reading.
var plainMix = kv.Mix{Get: 6, Put: 3, Delete: 1}

// storeParams are the knobs of these scenarios.
func storeParams() []engine.Param {
	return kit.Defaults(kit.KVParams("3", 3), engine.Value{Name: "keys", Text: "3"}, engine.Value{Name: "ops", Text: "300"})
}

// storeDraws is what hunts draw of them.
func storeDraws() kit.Draws {
	return kit.Draws{"nodes": kit.Counts(3, 3, 4, 5), "clients": kit.Counts(2, 3, 3, 5), "keys": kit.Counts(1, 3, 5, 20)}
}

// storeModel is what the stores must survive: a minority down, a bad network, crashes that lose
// what was not synced, and wrong clocks.
func storeModel(nodes int) faults.Model {
	m := kit.RaftModel(nodes)
	m.Kinds = []faults.Kind{"partition", "partition_one_way", "isolate", "loss", "delay", "duplicate", "reorder",
		"bridge", "hold", "clog", "flap", "crash", "pause", "slow",
		"clock_drift", "clock_step", "clock_offset", "clock_slew", "clock_freeze", "sync_fail", "disk_stall"}
	m.Types, m.Moments, m.Builds = nil, nil, nil
	return m
}

// declareLevels promises a level, and all below it.
func declareLevels(v engine.Values, broken ...engine.Declared) engine.Declaration {
	return engine.Declaration{Model: storeModel(v.Int("nodes")), Properties: broken, Chaos: 5 * time.Second, Quiet: 30 * time.Second}
}

// judgeLevels judges the history up to a level. order proposes in which order writes took effect.
func judgeLevels(highest levels.Level, order func(*sim.World) []history.ID) func(engine.Values, *sim.World) ([]checker.Result, error) {
	return func(_ engine.Values, w *sim.World) ([]checker.Result, error) {
		opt := levels.Options{Levels: levels.All()[:highest+1]}
		if highest >= levels.Sequential {
			opt.Writes = order(w)
		}
		return levels.Judge(levels.Newest(w.History()), opt)
	}
}

// staleReplica is a mark of the servers of both: a client has seen more than they have.
const staleReplica = "replica behind its client"

// kvSequential has one order of all writes and local reads, as ZooKeeper.
func kvSequential() *engine.Scenario {
	s := sequentialFamily("kv-sequential", "local reads are stale but monotonic", sequential.Client{})
	s.Twin = "kv-replica-switch"
	s.Params = kit.Drawing(s.Params, storeDraws())
	s.Declare = func(v engine.Values) engine.Declaration { return declareLevels(v) }
	return kit.Marked(s, staleReplica)
}

// kvReplicaSwitch is the same store with clients that change replicas without saying what they have
// seen (kubernetes#59848).
func kvReplicaSwitch() *engine.Scenario {
	s := sequentialFamily("kv-replica-switch", "a client switches replicas: stale reads", sequential.Client{Forgetful: true})
	s.Twin = "kv-sequential"
	s.Declare = func(v engine.Values) engine.Declaration {
		return declareLevels(v, engine.Declared{Property: levels.MonotonicReads.String(), Promise: engine.SometimesFails}, engine.Declared{Property: levels.ReadYourWrites.String(), Promise: engine.Open},
			engine.Declared{Property: levels.MonotonicWrites.String(), Promise: engine.Open}, engine.Declared{Property: levels.WritesFollowReads.String(), Promise: engine.Open},
			engine.Declared{Property: levels.Causal.String(), Promise: engine.SometimesFails}, engine.Declared{Property: levels.Sequential.String(), Promise: engine.SometimesFails})
	}
	return s
}

func sequentialFamily(name, shows string, c sequential.Client) *engine.Scenario {
	return &engine.Scenario{
		Name:     name,
		Shows:    shows,
		Problems: []string{"data-inconsistency"},
		Params:   storeParams(),
		Config:   func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Script:   switchToOld,
		Build: func(b *engine.Build) {
			for range b.Values.Int("nodes") {
				b.World.AddServer(sequential.New(raft.Config{}))
			}
			b.World.AddInvariant(sequential.Invariants()...)
			b.World.AddInvariant(kit.CatchUp("raft"))
			addPlainClients(b, func(n, keys int) sim.Node {
				c := c
				c.Ops, c.Keys, c.Mix, c.Think, c.Workload = n, keys, plainMix, storeThink(), kit.ListOf[ops.Op](b.Workload)
				return c.Node()
			})
		},
		Judge:      judgeLevels(levels.Sequential, sequential.Applied),
		Operations: plainOps(),
		Tolerates:  []string{kit.AllDown, kit.ClockRates},
	}
}

// storeThink is how long clients of these stores pause.
func storeThink() sim.Dist { return sim.Uniform(0, 60*time.Millisecond) }

// addPlainClients adds the clients, which share the operations evenly.
func addPlainClients(b *engine.Build, build func(n, keys int) sim.Node) {
	n, total := b.Values.Int("clients"), b.Values.Int("ops")
	for i := range n {
		b.World.AddClient(func() sim.Node { return build((total+n-1-i)/n, b.Values.Int("keys")) })
	}
	kit.AsksInAll(b, total)
}

// switchToOld cuts one replica off from the others, so that it falls behind, and pauses the one
// before it, whose clients turn to it. Three of ten runs are left to the planner.
func switchToOld(v engine.Values, seed uint64) (plan []faults.Entry) {
	if seed%10 < 3 {
		return nil
	}
	nodes, at := v.Int("nodes"), time.Duration(0)
	for k := 1; k <= 3; k++ {
		at += kit.DrawnTime(seed, "cut at", k, 300*time.Millisecond, 900*time.Millisecond)
		first := 1 + int(uint64(k)+seed/10)%nodes
		behind, left := sim.Server(first%nodes+1), sim.Server(first)
		cut := kit.DrawnTime(seed, "cut for", k, 800*time.Millisecond, 1200*time.Millisecond)
		wait := kit.DrawnTime(seed, "pause at", k, 200*time.Millisecond, 500*time.Millisecond)
		plan = append(plan,
			faults.Entry{Fault: faults.Isolate{Target: faults.On(behind)}, At: sim.Time(at), For: cut},
			faults.Entry{Fault: faults.Pause{Target: faults.On(left)}, At: sim.Time(at + wait), For: 400 * time.Millisecond})
		at += cut
	}
	return plan
}

// kvCausal shows a write only after all that its client had seen.
func kvCausal() *engine.Scenario {
	s := causalFamily("kv-causal", "local replies, causally consistent", causal.Config{})
	s.Twin = "kv-causal-broken"
	s.Params = append(kit.Drawing(s.Params, storeDraws()), engine.Param{Name: "linger", Kind: engine.Bool, Default: "false", Draw: []string{"false", "true"},
		Help: "an idle client keeps the run going for 35s, so that the replicas must converge"})
	build := s.Build
	s.Build = func(b *engine.Build) {
		if build(b); b.Values.Bool("linger") {
			b.World.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(35*time.Second - p.Elapsed()) }))
		}
	}
	s.Declare = func(v engine.Values) engine.Declaration { return declareLevels(v) }
	return kit.Marked(s, staleReplica)
}

// kvCausalBroken applies updates as they arrive.
func kvCausalBroken() *engine.Scenario {
	s := causalFamily("kv-causal-broken", "replicas show an effect before its cause", causal.Config{Apply: causal.OnArrival})
	s.Twin = "kv-causal"
	s.Declare = func(v engine.Values) engine.Declaration {
		return declareLevels(v, engine.Declared{Property: levels.Causal.String(), Promise: engine.SometimesFails}, engine.Declared{Property: levels.ReadYourWrites.String(), Promise: engine.Open},
			engine.Declared{Property: levels.MonotonicReads.String(), Promise: engine.Open}, engine.Declared{Property: levels.MonotonicWrites.String(), Promise: engine.Open}, engine.Declared{Property: levels.WritesFollowReads.String(), Promise: engine.Open})
	}
	return kit.Marked(s, staleReplica)
}

func causalFamily(name, shows string, cfg causal.Config) *engine.Scenario {
	cfg.Exchange = time.Second
	return &engine.Scenario{
		Name:     name,
		Shows:    shows,
		Problems: []string{"data-inconsistency"},
		Params:   kit.Defaults(storeParams(), engine.Value{Name: "keys", Text: "20"}), // those that are overwritten soon hide what is missing
		Config:   func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Script:   uneven,
		Build: func(b *engine.Build) {
			for range b.Values.Int("nodes") {
				b.World.AddServer(cfg.Server)
			}
			b.World.AddInvariant(cfg.Converges(b.Values.Int("nodes")))
			addPlainClients(b, func(n, keys int) sim.Node {
				return causal.Client{Ops: n, Keys: keys, Mix: plainMix, Think: storeThink(), Workload: kit.ListOf[ops.Op](b.Workload)}.Node()
			})
		},
		Judge:      judgeLevels(levels.Causal, nil),
		Operations: plainOps(),
		Tolerates:  []string{kit.AllDown, kit.ClockRates},
	}
}

// uneven cuts one link between two replicas after the other, so that updates reach the one through
// a third, after others that they came before. Three of ten runs are left to the planner.
func uneven(v engine.Values, seed uint64) (plan []faults.Entry) {
	if seed%10 < 3 {
		return nil
	}
	nodes, at := v.Int("nodes"), time.Duration(0)
	for k := 1; k <= 4; k++ {
		at += kit.DrawnTime(seed, "cut at", k, 50*time.Millisecond, 250*time.Millisecond)
		first := (k + int(seed/10)) % nodes
		a, b := sim.Server(first+1), sim.Server((first+1)%nodes+1)
		cut := kit.DrawnTime(seed, "cut for", k, 700*time.Millisecond, 1200*time.Millisecond)
		plan = append(plan, faults.Entry{Fault: faults.Partition{Groups: [][]sim.NodeID{{a}, {b}}}, At: sim.Time(at), For: cut})
		at += cut
	}
	return plan
}
