package raft

import (
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// staleRead is Raft whose leader answers gets from its memory: one that was
// deposed and has not heard of it gives values that have been overwritten
// (Jepsen on etcd 0.4.1).
func staleRead() *engine.Scenario {
	s := readFamily("stale-read", "a deposed leader serves stale reads", kv.FromMemory)
	s.Twin = "stale-read-index"
	upgradable(s, kv.Config{Reads: kv.FromMemory})
	declare := s.Declare
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declare(v)
		d.Properties = []engine.Declared{{Property: kit.Linearizable, Promise: engine.SometimesFails}}
		return d
	}
	return s
}

// staleReadIndex is its fix: before a leader answers, a quorum confirms that it
// still leads.
func staleReadIndex() *engine.Scenario {
	s := readFamily("stale-read-index", "a quorum confirms the leader before each read", kv.ByIndex)
	s.Twin = "stale-read"
	optionalScript(s, "the leader is isolated twice")
	features{
		fixed:    map[string]string{"reads": "index"},
		defaults: map[string]string{"mix": "reads"},
		draws:    kit.Draws{"nodes": kit.Counts(3, 3, 4, 5, 5, 7), "clients": kit.Counts(2, 4, 4, 6), "keys": kit.Counts(1, 4, 4), "mix": {"all", "reads", "reads", "rare-writes"}},
		think:    splitThink(),
	}.addTo(s)
	return s
}

// readFamily is Raft under isolated leaders, with one way to answer gets. Its
// clients mostly read: an old value is seen by one that reads, and does not write,
// from before the election until another has written the same key at the new
// leader. Of 1,000 seeds of stale-read 787 have such a pair.
func readFamily(name, shows string, reads kv.Reads) *engine.Scenario {
	return &engine.Scenario{
		Name:     name,
		Shows:    shows,
		Problems: []string{"data-inconsistency"},
		Validate: twoClients,
		Params:   kit.Defaults(kit.KVParams("5", 3), engine.Value{Name: "clients", Text: "4"}, engine.Value{Name: "ops", Text: "400"}),
		Declare: func(v engine.Values) engine.Declaration {
			d := declareRaft(v)
			d.Chaos = 12 * time.Second
			return d
		},
		Config: func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Script: isolateLeaders,
		Build: func(b *engine.Build) {
			kit.AddServers(b, kv.Config{Reads: reads})
			kit.AddClients(b, splitThink(), mixes["reads"])
		},
		Judge:      kit.JudgeKV,
		Operations: ops.KV(),
		Tolerates:  []string{kit.AllDown, kit.ClockRates},
	}
}

// isolateLeaders cuts the leader off from the other servers, twice, for longer
// than they wait for one. Clients reach both sides, and those that only read for a
// while have no reason to leave the old one.
func isolateLeaders(_ engine.Values, seed uint64) []faults.Entry {
	draw := func(what string, k int, least, most time.Duration) time.Duration {
		return kit.DrawnTime(seed, "isolate "+what, k, least, most)
	}
	var plan []faults.Entry
	at := time.Duration(0)
	for k := 1; k <= 2; k++ {
		at += draw("at", k, 600*time.Millisecond, 1200*time.Millisecond)
		e := faults.Entry{Fault: faults.Isolate{Target: faults.Aim(faults.Leader)}, At: sim.Time(at), For: draw("for", k, 600*time.Millisecond, 2*time.Second)}
		plan = append(plan, e)
		at += e.For
	}
	return plan
}
