package lock

import (
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/lock"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// How wrong may clocks be before two hold one lock? A holder that is cut off from the
// service goes by its own clock, the service by that of its leader. While clocks keep
// within the bound that holders rely on, nothing happens. Beyond it, mutual exclusion
// breaks as soon as the one is slower than the other is fast by more than the bound
// allows for and the hand-over takes. Here every clock is wrong by an amount of its own.

// lockSkew lets clocks drift apart.
func lockSkew() *engine.Scenario {
	s := skewed("lock-skew", "rate of two lock holders, by clock drift")
	s.Params = append(s.Params,
		engine.Param{Name: "ppm", Default: "100000", Max: 500_000, Keep: true, Help: "maximum clock drift, fast or slow, in parts per million; random for each clock"})
	s.Declare = func(v engine.Values) engine.Declaration { return declareSkew(v, v.Int("ppm") <= v.Int("bound")) }
	s.Script = func(v engine.Values, seed uint64) []faults.Entry {
		return append(cutOffHolder(v, seed), drifts(v, seed)...)
	}
	s.Build = func(b *engine.Build) { addSkewed(b, lockConfig(b.Values)) }
	s.Vary = &engine.Vary{Param: "ppm", Values: []string{"0", "20000", "40000", "50000", "60000", "80000", "100000", "150000", "200000", "300000"},
		Seeds: 200, Measures: []string{twoHolders, overlap}, Threshold: true}
	return s
}

// lockSkewStep sets clocks.
func lockSkewStep() *engine.Scenario {
	s := skewed("lock-skew-step", "rate of two lock holders, by clock step")
	s.Params = append(kit.Defaults(s.Params, engine.Value{Name: "bound", Text: "1000"}),
		engine.Param{Name: "step", Kind: engine.Duration, Default: "300ms", Max: int64(10 * time.Second), Help: "maximum clock step, forward or back, while the holder is partitioned; random for each clock"},
		engine.Param{Name: "margin", Kind: engine.Duration, Default: "100ms", Max: int64(10 * time.Second), Help: "the maximum clock step that clients assume"})
	s.Declare = func(v engine.Values) engine.Declaration {
		return declareSkew(v, v.Duration("step") <= v.Duration("margin"))
	}
	s.Script = func(v engine.Values, seed uint64) []faults.Entry {
		return append(cutOffHolder(v, seed), steps(v, seed)...)
	}
	s.Build = func(b *engine.Build) { addSkewed(b, wallConfig(b.Values)) }
	s.Validate = func(v engine.Values) error { return viewFits(v, wallConfig(v)) }
	s.Vary = &engine.Vary{Param: "step", Values: []string{"0s", "50ms", "100ms", "150ms", "200ms", "300ms", "400ms", "600ms", "800ms"},
		Seeds: 200, Measures: []string{twoHolders, overlap}, Threshold: true}
	return s
}

func skewed(name, shows string) *engine.Scenario {
	return &engine.Scenario{
		Name:       name,
		Shows:      shows,
		Problems:   []string{"single-writer", "split-brain"},
		Twin:       "lock-fencing",
		Params:     kit.Defaults(lockParams("12"), engine.Value{Name: "clients", Text: "3"}, engine.Value{Name: "locks", Text: "1"}, engine.Value{Name: "ttl", Text: "2s"}),
		Validate:   leaseFits,
		Config:     func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Operations: ops.Locks(),
	}
}

func wallConfig(v engine.Values) lock.Config {
	cfg := lockConfig(v)
	cfg.Clock, cfg.Step = lock.Wall, v.Duration("margin")
	return cfg
}

// addSkewed adds clients that hold for long.
func addSkewed(b *engine.Build, cfg lock.Config) {
	l := &lockWorld{cfg: cfg, client: lock.Client{
		Wait:   sim.Fixed(30 * time.Second),
		Think:  sim.Uniform(0, 20*time.Millisecond),
		Work:   sim.Uniform(5*time.Millisecond, 15*time.Millisecond),
		Pieces: 400,
	}}
	l.build(b)
}

func declareSkew(v engine.Values, within bool) engine.Declaration {
	promise := engine.Open
	if within {
		promise = engine.Holds
	}
	m := faults.Model{
		Kinds:       []faults.Kind{"isolate", "clock_drift", "clock_step"},
		ClientKinds: []faults.Kind{"isolate", "clock_drift", "clock_step"},
		Most:        time.Minute, DriftPPM: 500_000, Step: 10 * time.Second,
	}
	return engine.Declaration{
		Model:      m,
		Properties: []engine.Declared{{Property: oneHolder, Promise: promise}, {Property: kit.Linearizable, Promise: promise}},
		Chaos:      kit.Seconds(120),
		Quiet:      kit.Seconds(60),
	}
}

// cutOffHolder cuts whoever is in a critical section off from the service, for longer than
// a lease.
func cutOffHolder(v engine.Values, seed uint64) []faults.Entry {
	at := time.Second + kit.DrawnTime(seed, "holder cut off", 1, 0, 2*time.Second)
	return []faults.Entry{{Fault: faults.Isolate{Target: faults.Aim(faults.Holder)}, At: sim.Time(at), For: 2 * v.Duration("ttl")}}
}

// drifts makes every clock wrong for the whole run.
func drifts(v engine.Values, seed uint64) (plan []faults.Entry) {
	most := int64(v.Int("ppm"))
	for k, id := range machines(v) {
		if ppm := kit.DrawnWithin(seed, "drift", k, most); ppm != 0 {
			plan = append(plan, faults.Entry{Fault: faults.ClockDrift{Target: faults.On(id), PPM: ppm}})
		}
	}
	return plan
}

// steps sets every clock, each at a time of its own in the first lease after the holder is
// cut off.
func steps(v engine.Values, seed uint64) (plan []faults.Entry) {
	most := int64(v.Duration("step") / time.Millisecond)
	cut := cutOffHolder(v, seed)[0].At
	for k, id := range machines(v) {
		by := time.Duration(kit.DrawnWithin(seed, "step", k, most)) * time.Millisecond
		if at := cut + sim.Time(kit.DrawnTime(seed, "set", k, 0, v.Duration("ttl")/2)); by != 0 {
			plan = append(plan, faults.Entry{Fault: faults.ClockStep{Target: faults.On(id), By: by}, At: at})
		}
	}
	return plan
}

// machines are all whose clocks matter.
func machines(v engine.Values) []sim.NodeID {
	return append(kit.Servers(1, kit.LockServers), kit.Clients(v.Int("clients"))...)
}
