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

// The livelock family is Raft's elections alone (§5.2, §9.3 of the paper): no
// faults, equal latencies, equal disks. All servers start at the same instant.

// livelock gives every server the same constant election timeout.
func livelock() *engine.Scenario {
	s := elections("livelock", "equal election timeouts: no leader is elected",
		"livelock-randomized", "0s")
	return s
}

// livelockRandomized is the paper's remedy.
func livelockRandomized() *engine.Scenario {
	s := elections("livelock-randomized", "random election timeouts: a leader is elected",
		"livelock", "150ms")
	s.Tolerates = append([]string{"partitions", "crashes", "pauses", "too-few-servers"}, kit.AnyNetwork...)
	return s
}

// livelockSpread measures the remedy: figure 16 of the paper.
func livelockSpread() *engine.Scenario {
	s := elections("livelock-spread", "time to elect a leader, by timeout spread",
		"livelock", "150ms")
	s.Vary = &engine.Vary{Param: "spread", Values: []string{"0s", "500us", "25ms", "50ms", "100ms", "150ms", "300ms"}, Seeds: 200, Measures: []string{firstLeader}}
	return s
}

const firstLeader = "first leader"

// elections is a cluster that has nothing to do but elect a leader.
func elections(name, shows, twin, spread string) *engine.Scenario {
	return &engine.Scenario{
		Name:     name,
		Shows:    shows,
		Problems: []string{"livelock"},
		Twin:     twin,
		Params:   electionParams(spread),
		Declare:  declareElections,
		Config: func(v engine.Values) sim.Config {
			return sim.Config{
				Net:  sim.NetConfig{Latency: sim.Fixed(v.Duration("latency"))},
				Disk: sim.DiskConfig{Sync: sim.Fixed(electionSync)},
			}
		},
		Script: func(engine.Values, uint64) []faults.Entry { return []faults.Entry{} },
		Build: func(b *engine.Build) {
			least := b.Values.Duration("timeout")
			cfg := raft.Config{ElectionTimeout: sim.Uniform(least, least+b.Values.Duration("spread"))}
			for range b.Values.Int("nodes") {
				b.World.AddServer(func() sim.Node { return kv.NewServer(cfg) })
			}
			b.World.AddInvariant(kv.Invariants()...)
			b.MeasureFirst(firstLeader, kit.Leads)
		},
		Judge:      kit.JudgeKV,
		Operations: ops.Vocabulary{},
	}
}

// electionSync is how long a server takes to save its vote; a new log and its name
// take two.
const electionSync = time.Millisecond

func electionParams(spread string) []engine.Param {
	return []engine.Param{
		{Name: "nodes", Default: "5", Min: 2, Max: 9, Help: "servers"},
		{Name: "timeout", Kind: engine.Duration, Default: "150ms", Min: int64(60 * time.Millisecond), Max: int64(time.Second), Help: "shortest election timeout"},
		{Name: "spread", Kind: engine.Duration, Default: spread, Max: int64(time.Second), Help: "width of the range of random election timeouts"},
		{Name: "latency", Kind: engine.Duration, Default: "5ms", Min: int64(100 * time.Microsecond), Max: int64(20 * time.Millisecond), Help: "latency of every message"},
		{Name: "keys", Default: "1", Min: 1, Max: 1, Help: "keys in the store"},
		{Name: "wait", Kind: engine.Choice, Default: "long", Words: []string{"long", "short"}, Help: "how long the liveness check waits: 300 elections, or 5"},
	}
}

// declareElections knows two extremes. When timeouts are equal, everybody has voted
// for himself before he hears of anybody else, in every round: no leader, ever.
// When they differ by more than four times what a request for a vote takes, nobody
// else stands within a request of the first with a chance of (1 − 1/4)ⁿ or more,
// 0.075 for nine servers, and all of 300 rounds come to nothing with one below 1e-10;
// the client needs a second at most to find the leader. In between nothing is
// promised: every server adds up what it draws, so that in the end they drift apart,
// but a difference of less than a request may take longer to do so than the bound.
func declareElections(v engine.Values) engine.Declaration {
	request := v.Duration("latency") + electionSync
	bound := 300*(v.Duration("timeout")+v.Duration("spread")) + time.Second
	d := engine.Declaration{Live: &engine.Liveness{Core: faults.AnyOf(v.Int("nodes")), Bound: bound, Probe: kit.KVProbe,
		Why: "300 elections that each succeed with probability 0.075 or more, plus a second for the client; false alarm below 1e-9"}}
	d.Accept = []string{"checker-cannot-fail"} // it is about progress, and its only operation is the probe
	short := v.Choice("wait") == "short"
	if short {
		d.Live.Bound = 5*(v.Duration("timeout")+v.Duration("spread")) + time.Second
		d.Live.Why = "5 elections, plus a second for the client; without a lasso, a stall may be a false alarm"
	}
	promise := engine.Open
	switch spread := v.Duration("spread"); {
	case spread == 0:
		promise = engine.AlwaysFails
	case spread > 4*request && !short:
		promise = engine.Holds
	}
	d.Properties = []engine.Declared{{Property: kit.Progress, Promise: promise}, {Property: kit.Linearizable, Promise: engine.Holds}}
	return d
}
