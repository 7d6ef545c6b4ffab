package raft

import (
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/nodes/raft/quorum"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// raftScenario is a Raft key-value store under everything its fault model
// allows.
func raftScenario() *engine.Scenario {
	s := raftFamily("raft", "a Raft store under all tolerated faults", nil)
	s.Problems = []string{"split-brain", "data-inconsistency"}
	s.Params = append(kit.KVParams("5", 1), partialParam("needs prevote, checkquorum and at most 7 nodes"))
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declareRaft(v)
		d.Demand = kit.StruckInTime(v)
		d.Model.RoundMode = faults.RoundsWithinMost
		if v.Bool("prevote") && v.Bool("checkquorum") {
			partly(d.Live, v)
		}
		return d
	}
	f := features{draws: kit.Draws{"nodes": kit.Counts(1, 1, 2, 3, 3, 3, 3, 3, 3, 3, 4, 5, 5, 6, 7), "clients": kit.Counts(1, 2, 3, 3, 4, 8),
		"keys": kit.Counts(1, 2, 4, 4, 8), "partial": {"false", "true"}}}
	f.addTo(s)
	s.Weaker = func(v engine.Values) []engine.Weakening {
		return kit.SmallerQuorum(v.Int("nodes"), func(b *engine.Build, rule quorum.Rule) {
			cfg := f.servers(b.Values)
			cfg.Raft.Quorum = rule
			f.build(s, b, cfg)
		})
	}
	return s
}

// partialParam lets servers that fail for good be cut off from a part of the core only.
func partialParam(needs string) engine.Param {
	return engine.Param{Name: "partial", Kind: engine.Bool, Default: "false", Help: "in the liveness phase, failed servers may still reach some of the others; " + needs}
}

// partly does so, if the parameter is set and progress is promised under partial cuts. A server of the
// next build has neither PreVote nor CheckQuorum.
func partly(l *engine.Liveness, v engine.Values) {
	if l == nil || l.Cuts == nil || !v.Bool("partial") {
		return
	}
	l.Bound, l.Partial = l.Cuts.Bound, l.Cuts.If
}

// counting is servers with a quorum rule.
func counting(rule quorum.Rule) func(engine.Values) kv.Config {
	return func(engine.Values) kv.Config { return kv.Config{Raft: raft.Config{Quorum: rule}} }
}

// raftFamily is Raft with some configuration; nil if the caller replaces Build.
func raftFamily(name, shows string, servers func(engine.Values) kv.Config) *engine.Scenario {
	return &engine.Scenario{
		Name:    name,
		Shows:   shows,
		Declare: declareRaft,
		Config: func(engine.Values) sim.Config {
			return sim.Config{Net: kit.LAN(), Disk: kit.Disks()}
		},
		Build:      func(b *engine.Build) { buildRaft(b, servers(b.Values)) },
		Judge:      kit.JudgeKV,
		Operations: ops.KV(),
		Tolerates:  []string{kit.AllDown, kit.ClockRates},
	}
}

func buildRaft(b *engine.Build, cfg kv.Config) {
	kit.AddServers(b, cfg)
	addNextBuild(b, cfg)
	kit.AddKVClients(b, usualThink)
}

// addNextBuild adds kit.NextBuild. With leases it has the same options: they rely on those of all servers.
func addNextBuild(b *engine.Build, cfg kv.Config) {
	if cfg.Reads != kv.ByLease {
		cfg.Raft.PreVote, cfg.Raft.CheckQuorum = !cfg.Raft.PreVote, !cfg.Raft.CheckQuorum
	}
	for _, id := range b.World.Servers() {
		b.World.AddBuild(id, kit.NextBuild, func() sim.Node { return kv.New(cfg) })
	}
}

func declareRaft(v engine.Values) engine.Declaration {
	return engine.Declaration{
		Marks:      snapshotMarks(v),
		Model:      kit.RaftModel(v.Int("nodes")),
		Properties: []engine.Declared{{Property: kit.Linearizable, Promise: engine.Holds}},
		Chaos:      6 * time.Second,
		Quiet:      30 * time.Second,
		Live:       kit.KVLive(v.Int("nodes")),
	}
}

// evenCluster is Raft that counts more than half of the others: with four nodes
// two halves can each elect a leader and commit.
func evenCluster() *engine.Scenario {
	s := raftFamily("even-cluster", "a quorum of 2 in 4: commits without a majority", counting(quorum.OfOthers))
	s.Problems, s.Twin = []string{"split-brain"}, "even-cluster-majority"
	s.Params = kit.KVParams("4", 1)
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declareRaft(v)
		if v.Int("nodes")%2 == 1 {
			return d // with an odd number, half of the others and oneself are a majority
		}
		d.Properties, d.Live = nil, nil
		for _, name := range []string{kit.Linearizable, "raft.one-leader-per-term", "raft.commit-on-disk", "raft.log-matching",
			"raft.leader-completeness", "raft.state-machine-safety", "raft.match-is-true", "panic"} {
			d.Properties = append(d.Properties, engine.Declared{Property: name, Promise: engine.SometimesFails})
		}
		return d
	}
	return s
}

// evenClusterMajority is its fix: three of four.
func evenClusterMajority() *engine.Scenario {
	s := raftFamily("even-cluster-majority", "a quorum of 3 in 4: each commit has a majority", nil)
	s.Problems, s.Twin = []string{"split-brain"}, "even-cluster"
	s.Params = kit.KVParams("4", 1)
	features{draws: kit.Draws{"nodes": kit.Counts(2, 4, 4, 6), "clients": kit.Counts(2, 3, 5), "keys": kit.Counts(1, 4)}}.addTo(s)
	return s
}
