package raft

import (
	"time"

	"distsim/faults"
	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/scenarios/engine"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// How wrong may clocks be before a leader that holds a lease reads old values? Its clock is slow, those
// of the voters are fast, and it is cut off: by the time its lease is over for itself, the others have
// had an election and a write. Within the bound that all rely on this cannot happen.

// raftLease lets the clocks of the servers drift apart.
func raftLease() *engine.Scenario {
	s := readFamily("raft-lease", "rate of unsafe leader leases, by clock drift", kv.ByLease)
	s.Twin = "stale-read"
	s.Params = append(s.Params,
		engine.Param{Name: "ppm", Default: "200000", Max: 500_000, Help: "clock drift, in parts per million; each server's clock is fast, slow or exact at random"},
		engine.Param{Name: "bound", Default: "200000", Max: 500_000, Help: "the drift that leases allow for, in parts per million"})
	s.Declare = declareLease
	s.Script = func(v engine.Values, seed uint64) []faults.Entry {
		plan := isolateLeaders(v, seed)
		for k, id := range kit.Servers(1, v.Int("nodes")) {
			if ppm := int64(v.Int("ppm")) * kit.DrawnWithin(seed, "drift", k, 1); ppm != 0 {
				plan = append(plan, faults.Entry{Fault: faults.ClockDrift{Target: faults.On(id), PPM: ppm}})
			}
		}
		return plan
	}
	s.Build = func(b *engine.Build) {
		cfg := raft.Config{PreVote: true, CheckQuorum: true, DriftPPM: uint32(b.Values.Int("bound")),
			ElectionTimeout: sim.Uniform(300*time.Millisecond, 330*time.Millisecond)}
		kit.AddServers(b, kv.Config{Reads: kv.ByLease, Raft: cfg})
		kit.AddClients(b, sim.Uniform(0, 20*time.Millisecond), kv.Mix{Get: 8, Put: 1})
		measureLateLeases(b)
	}
	s.Tolerates = []string{kit.AllDown}
	s.Weaker = func(v engine.Values) []engine.Weakening {
		if v.Int("ppm") > v.Int("bound") || v.Int("bound") > 300_000 {
			return nil
		}
		return []engine.Weakening{{Name: "drift", Shows: "clocks drift by 50%, more than leases allow for", Set: []engine.Value{{Name: "ppm", Text: "500000"}}}}
	}
	s.Vary = &engine.Vary{Param: "ppm", Values: []string{"0", "100000", "200000", "300000", "400000", "500000"},
		Seeds: 500, Measures: []string{lateLease}, Threshold: true}
	return s
}

func declareLease(v engine.Values) engine.Declaration {
	d := declareRaft(v)
	d.Chaos = 12 * time.Second
	d.Model.DriftPPM, d.Model.Most = 500_000, d.Chaos
	promise := engine.Holds
	if v.Int("ppm") > v.Int("bound") {
		promise = engine.Open
	}
	d.Properties = []engine.Declared{{Property: kit.Linearizable, Promise: promise}, {Property: "raft.read-is-current", Promise: promise}}
	return d
}

// lateLease is that a leader still held its lease when a later one had been elected. If clients read from
// the one what they have overwritten at the other, linearizability breaks, too.
const lateLease = "lease outlasts election"

func measureLateLeases(b *engine.Build) {
	late := int64(0)
	b.Ratio(lateLease, func() (num, den int64) { return late, 1 })
	b.World.AddInvariant(sim.Observe(func(w *sim.World, node sim.NodeID) {
		if late > 0 || !kit.Leads(w, node) {
			return
		}
		term := w.Node(node).(*kv.Server).Raft().Term()
		for _, id := range w.Servers() {
			if kit.Leads(w, id) && w.Node(id).(*kv.Server).Raft().Term() < term && w.Node(id).(*kv.Server).Raft().Leased() {
				late = 1
			}
		}
	}))
}
