package consistency

import (
	"time"

	"distsim/checker/levels"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv/eventual"
	"distsim/scenarios/internal/kit"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Where the latest write wins, clocks decide which one that is. With wall clocks that differ, a write
// loses to an older one that came through a fast server, though it was acknowledged. A hybrid logical
// clock (Kulkarni et al. 2014) is never behind what it has seen, and a quorum read before each write
// makes it see all acknowledged ones.

// lostWrites is the share of keys whose last write is lost: an older one has replaced it for good.
const lostWrites = "keys with a lost write"

func kvLWWSkew() *engine.Scenario {
	return skewedStore("kv-lww-skew", "writes lost to a fast clock, by clock skew", "kv-hlc", eventual.Wall{},
		func(v engine.Values) []engine.Declared {
			if v.Duration("skew") < 100*time.Millisecond {
				return []engine.Declared{{Property: levels.Regular, Promise: engine.Open}}
			}
			return []engine.Declared{{Property: levels.Regular, Promise: engine.SometimesFails}}
		})
}

func kvHLC() *engine.Scenario {
	return skewedStore("kv-hlc", "hybrid logical clocks, by clock skew", "kv-lww-skew", eventual.Hybrid{},
		func(engine.Values) []engine.Declared { return nil })
}

// skewedStore sets the clocks of all servers apart, and lets nothing else go wrong.
func skewedStore(name, shows, twin string, by eventual.Resolver, declare func(engine.Values) []engine.Declared) *engine.Scenario {
	s := eventualStore{name: name, shows: shows, twin: twin, cfg: eventual.Config{Resolve: by},
		script: skewClocks, holds: []string{levels.Converges, levels.Regular}}.scenario()
	s.Params = append(s.Params, engine.Param{Name: "skew", Kind: engine.Duration, Default: "300ms", Max: int64(10 * time.Second),
		Help: "maximum clock offset, ahead or behind; random for each server"})
	declared := s.Declare
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declared(v)
		d.Properties = declare(v)
		d.Model.Offset = max(d.Model.Offset, time.Duration(v.Int("nodes"))*v.Duration("skew")) // it bounds the sum over all servers
		return d
	}
	build := s.Build
	s.Build = func(b *engine.Build) {
		build(b)
		b.Ratio(lostWrites, func() (lost, keys int64) { return keysWithLoss(b.World.History(), byAuditor(b.Values)) })
	}
	s.Vary = &engine.Vary{Param: "skew", Values: []string{"0s", "5ms", "10ms", "20ms", "50ms", "100ms", "300ms", "1s", "3s"}, Seeds: 100, Measures: []string{lostWrites}}
	return s
}

// skewClocks gives every server an offset of its own.
func skewClocks(v engine.Values, seed uint64) []faults.Entry {
	plan := []faults.Entry{} // nil would leave the faults to the planner
	most := int64(v.Duration("skew") / time.Microsecond)
	for k, id := range kit.Servers(1, v.Int("nodes")) {
		if by := time.Duration(kit.DrawnWithin(seed, "offset", k, most)) * time.Microsecond; by != 0 {
			plan = append(plan, faults.Entry{Fault: faults.ClockOffset{Target: faults.On(id), By: by}})
		}
	}
	return plan
}

// keysWithLoss counts keys that hold, at the end, what was written before another write was asked
// for, and that was acknowledged.
func keysWithLoss(h []history.Op, last func(*history.Op) bool) (lost, keys int64) {
	over, latest := map[string]uint64{}, map[string]uint64{} // by key: when the write that is there was over, and the latest invocation
	written := map[string]uint64{}                           // by value
	for i := range h {
		in, ok := h[i].Input.(ops.Op)
		if !ok || h[i].Outcome != history.OK {
			continue
		}
		if out, seen := h[i].Output.(ops.Result); last(&h[i]) && seen && out.Found {
			over[in.Key] = written[out.Value]
		}
		if in.Kind != ops.Get {
			latest[in.Key], written[in.Value] = h[i].Invoked, h[i].Returned
		}
	}
	for key, end := range over {
		keys++
		if end > 0 && latest[key] > end {
			lost++
		}
	}
	return lost, keys
}
