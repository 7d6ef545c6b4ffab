package raft

import (
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Figure 8 of the Raft paper (Ongaro and Ousterhout 2014, §5.4.2), on three servers instead of five.
// A log is shown as the terms of its entries; every leader begins with an empty entry.
//
//	                                                  n1      n2      n3
//	(a) n1 leads term 1, is cut off, takes a write    1 1     1       1
//	(b) n3 wins term 2 and is cut off                 1 1     1       1 2
//	(c) n1 wins term 3, copies entry 2, is cut off    1 1 3   1 1     1 2
//	(d) n3 wins term 4 and overwrites entry 2         1 1 3   1 2 4   1 2 4
//
// In (c) a majority has the write. A leader that commits it there loses a committed entry in (d).

// figure8 is Raft whose leaders commit whatever a majority has.
func figure8() *engine.Scenario {
	s := figure8Family("figure-8", "a committed entry is overwritten", raft.AnyTerm)
	s.Twin = "figure-8-own-term"
	s.Declare = func(v engine.Values) engine.Declaration {
		lost := engine.SometimesFails
		if v.Int("batch") > 1 {
			lost = engine.Open // the script's old entry travels together with the new leader's own
		}
		d := declareFigure8(v)
		d.Properties = []engine.Declared{
			{Property: "raft.leader-completeness", Promise: lost},
			{Property: "raft.state-machine-safety", Promise: lost},
			{Property: "raft.commits-own-term", Promise: lost},
			{Property: "raft.commit-on-disk", Promise: engine.Open},
			{Property: kit.Linearizable, Promise: engine.Open},
			{Property: "panic", Promise: engine.Open},
		}
		return d
	}
	return s
}

// figure8OwnTerm is its fix: the same entry is overwritten, but was never committed.
func figure8OwnTerm() *engine.Scenario {
	s := figure8Family("figure-8-own-term", "old entries commit only via the current term", raft.OwnTerm)
	s.Twin = "figure-8"
	return s
}

// figure8Family stages the figure under a commit rule. The network is slow and steady, so that a
// fault at a fixed time usually falls between the same two messages.
func figure8Family(name, shows string, rule raft.CommitRule) *engine.Scenario {
	return &engine.Scenario{
		Name:     name,
		Shows:    shows,
		Problems: []string{"data-inconsistency"},
		Params:   []engine.Param{{Name: "batch", Default: "1", Min: 1, Max: 1_000_000, Help: "maximum entries per append message"}},
		Declare:  declareFigure8,
		Config: func(engine.Values) sim.Config {
			return sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(18*time.Millisecond, 22*time.Millisecond)}, Disk: kit.Disks()}
		},
		Script:     figure8Faults,
		Build:      func(b *engine.Build) { buildFigure8(b, rule) },
		Judge:      kit.JudgeKV,
		Operations: ops.KV(),
		Tolerates:  []string{kit.AllDown, kit.ClockRates},
	}
}

// declareFigure8 promises safety only: the bound of kvLive assumes the usual election timeouts.
func declareFigure8(engine.Values) engine.Declaration {
	model := kit.RaftModel(3)
	model.Kinds = []faults.Kind{"partition", "isolate", "loss", "delay", "duplicate", "reorder", "crash", "pause", "clock_step"}
	return engine.Declaration{
		Model:      model,
		Properties: []engine.Declared{{Property: kit.Linearizable, Promise: engine.Holds}},
		Least:      2200 * time.Millisecond,
		Chaos:      3 * time.Second,
		Quiet:      30 * time.Second,

		AllowNoSuccess: true, // the invariants decide; the only write is never acknowledged
	}
}

// buildFigure8 assigns the roles by election timeout: n1 campaigns first, n3 next, and n2 only
// votes. The client writes once, while n1 is cut off, and does not retry at a later leader.
func buildFigure8(b *engine.Build, rule raft.CommitRule) {
	const ms = time.Millisecond
	for _, timeout := range []time.Duration{150 * ms, 900 * ms, 300 * ms} {
		cfg := raft.Config{Commit: rule, MaxBatch: b.Values.Int("batch"), ElectionTimeout: sim.Uniform(timeout, timeout+10*ms)}
		b.World.AddServer(func() sim.Node { return kv.NewServer(cfg) })
	}
	b.World.AddInvariant(kv.Invariants()...)
	b.World.AddInvariant(kit.CatchUp("raft"))
	c := kv.Client{Ops: 1, Mix: kv.Mix{Put: 1}, Think: sim.Fixed(400 * ms), Deadline: 250 * ms, Workload: kit.Listed(b.Workload, kit.Planned)}
	b.World.AddClient(c.Node)
	kit.AsksInAll(b, 1)
}

// figure8Faults end the leaderships of (a), (b) and (c). Then n1 crashes and forgets its commit
// index, so that it too accepts the overwrite; a server that remembered it would panic.
func figure8Faults(engine.Values, uint64) []faults.Entry {
	const ms = time.Millisecond
	n1, n3 := faults.On(sim.Server(1)), faults.On(sim.Server(3))
	return []faults.Entry{
		{Fault: faults.Isolate{Target: n1}, At: sim.Time(380 * ms), For: 400 * ms},
		{Fault: faults.Isolate{Target: n3}, At: sim.Time(724 * ms), For: 500 * ms},
		{Fault: faults.Isolate{Target: n1}, At: sim.Time(1126 * ms), For: 800 * ms},
		{Fault: faults.Crash{Target: n1}, At: sim.Time(1850 * ms), For: 100 * ms},
	}
}
