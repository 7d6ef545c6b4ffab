package raft

import (
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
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
		engine.Param{Name: "ppm", Default: "200000", Max: 500_000, Keep: true, Help: "how fast or slow the clock of a server may run, in parts per million"},
		engine.Param{Name: "bound", Default: "200000", Max: 500_000, Keep: true, Help: "the drift that leases allow for, in parts per million"},
		engine.Param{Name: "heartbeat", Kind: engine.Duration, Default: "50ms", Min: int64(time.Millisecond), Max: int64(100 * time.Millisecond),
			Draw: []string{"50ms", "100ms", "100ms", "100ms"}, Help: "time between heartbeats, which renew the lease"})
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
	optionalScript(s, "clocks drift for the whole run, and the leader is isolated twice")
	features{
		fixed:    map[string]string{"reads": "lease", "checkquorum": "true"},
		defaults: map[string]string{"prevote": "true", "mix": "reads"},
		draws: kit.Draws{"nodes": kit.Counts(3, 3, 3, 3, 3, 4, 5), "clients": kit.Counts(2, 4, 4, 8), "keys": kit.Counts(1, 1, 1, 4), "ops": kit.Counts(250, 250, 400),
			"ppm": kit.Counts(10_000, 200_000, 500_000, 500_000, 500_000, 500_000), "bound": kit.Counts(10_000, 10_000, 10_000, 200_000, 500_000),
			"mix": {"all", "reads", "reads", "rare-writes", "rare-writes"}, "pace": {"steady", "sparse", "sparse", "sparse", "sparse", "pauses", "bursts"},
			"handover": {"0s", "0s", "0s", "0s", "500ms"}, "every": {"200ms", "1s"}},
		lateLeases: func(v engine.Values) bool { return v.Bool("script") || v.Int("ppm") > v.Int("bound") }, // measured instead
		think:      sim.Uniform(0, 20*time.Millisecond),
		adjust: func(v engine.Values, cfg *kv.Config) {
			cfg.Raft.DriftPPM, cfg.Raft.HeartbeatEvery = uint32(v.Int("bound")), v.Duration("heartbeat")
			cfg.Raft.ElectionTimeout = sim.Uniform(300*time.Millisecond, 330*time.Millisecond)
		},
	}.addTo(s)
	build := s.Build
	s.Build = func(b *engine.Build) {
		build(b)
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
	if v.Bool("script") {
		d.Model.Most = d.Chaos
	}
	if d.Model.DriftPPM = int64(v.Int("ppm")); d.Model.DriftPPM == 0 {
		d.Model.Kinds = withoutKinds(d.Model.Kinds, "clock_drift")
	}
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
		if late == 0 && staleLeaseholder(w, node) != 0 {
			late = 1
		}
	}))
}
