package ids

import (
	"fmt"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/snowflake"
	"distsim/nodes/snowflake/invariant"
	"distsim/nodes/snowflake/naive"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// snowflakeBurst asks for more than a millisecond has, all the time.
func snowflakeBurst() *engine.Scenario {
	return &engine.Scenario{
		Name:     "snowflake-burst",
		Shows:    "over 4,096 ids per ms: no duplicates",
		Problems: []string{"data-inconsistency"},
		Twin:     "snowflake-naive",
		Params: append(append(idParams("2", "12", "96", "40960"), policyParams()...),
			engine.Param{Name: "faults", Kind: engine.Bool, Default: "false", Help: "inject random faults; without them, the run only measures the generators"}),
		Declare: func(v engine.Values) engine.Declaration {
			return engine.Declaration{
				Model: idModel(v.Int("nodes")),
				Chaos: 10 * time.Second,
				Quiet: 30 * time.Second,
				Live:  idLive(v),
			}
		},
		Config: calm,
		Script: func(v engine.Values, seed uint64) []faults.Entry {
			if !v.Bool("faults") {
				return []faults.Entry{}
			}
			return drawnBeside(nil, idModel(v.Int("nodes")), v.Int("nodes"), seed, time.Second)
		},
		Build: func(b *engine.Build) {
			cfg := idConfig(b.Values)
			addGenerators(b, cfg)
			addIDClients(b, snowflake.Client{Apart: true, Timeout: cfg.Patience + 10*time.Second})
			measureLoad(b)
		},
		Operations: ops.IDs(),
		Tolerates:  []string{kit.ClockRates},
	}
}

// load is what a generator has given out, and when.
type load struct {
	ids         int64 // without those of the first answer, whose work began before
	first, last sim.Time
}

// measureLoad takes how many ids a generator gives out in a second, from its first answer
// to its last.
func measureLoad(b *engine.Build) {
	loads := make([]load, b.World.ServerCount())
	n := b.Values.Int("clients") // those after them only probe
	b.World.AddInvariant(sim.ObserveSends(func(w *sim.World, from, to sim.NodeID, m sim.Message) {
		if r, ok := m.(*snowflake.Reply); ok && r.Status == snowflake.Issued && to.Ordinal() <= n {
			loads[from.Ordinal()-1].add(w.Now(), r)
		}
	}))
	sum := func() (ids, us int64) {
		for _, l := range loads {
			ids, us = ids+l.ids, us+time.Duration(l.last-l.first).Microseconds()
		}
		return ids, us
	}
	b.Ratio(perSecond, func() (num, den int64) {
		ids, us := sum()
		return ids * 1_000_000, us
	})
	b.Ratio(ofCapacity, func() (num, den int64) {
		ids, us := sum()
		return ids * 1000, us * snowflake.PerMilli
	})
}

func (l *load) add(now sim.Time, r *snowflake.Reply) {
	if l.last = now; l.first == 0 {
		l.first = now
		return
	}
	for _, run := range r.Runs {
		l.ids += int64(run.N)
	}
}

// snowflakeWorker gives two generators one worker id.
func snowflakeWorker() *engine.Scenario {
	return &engine.Scenario{
		Name:     "snowflake-worker",
		Shows:    "two generators share a worker id: ids collide",
		Problems: []string{"single-writer", "data-inconsistency"},
		Twin:     "snowflake",
		Params: append(idParams("2", "4", "80", "20480"),
			engine.Param{Name: "distinct", Kind: engine.Bool, Default: "false", Help: "each generator has its own worker id"}),
		Declare: func(v engine.Values) engine.Declaration {
			return engine.Declaration{
				Properties: []engine.Declared{{Property: idsUnique, Promise: collides(v)}, {Property: idsDisjoint, Promise: collides(v)}},
				Chaos:      10 * time.Second,
				Quiet:      30 * time.Second,
			}
		},
		Config: calm,
		Build: func(b *engine.Build) {
			cfg := snowflake.Config{}
			for i := range b.Values.Int("nodes") {
				w := ownWorker(1)
				if b.Values.Bool("distinct") {
					w = ownWorker(i + 1)
				}
				b.World.AddServer(cfg.Server(w))
			}
			b.World.AddInvariant(cfg.Invariants()...)
			judgeRanges(b)
			addIDClients(b, snowflake.Client{Apart: true, Timeout: 10 * time.Second})
		},
		Operations: ops.IDs(),
	}
}

// collides is what is promised about one worker id: that ids collide as soon as two
// generators are at work in one millisecond, which is certain if each is all the time.
// A client's round trip takes 20 ms at most; a batch, at 4,096 ids a millisecond, no less
// than 5 ms where that is promised.
func collides(v engine.Values) engine.Promise {
	each := v.Int("clients") / v.Int("nodes")
	switch {
	case v.Bool("distinct") || v.Int("nodes") == 1:
		return engine.Holds
	case each >= 2 && v.Int("ops") >= 20*v.Int("clients") && v.Int("batch") >= 5*snowflake.PerMilli:
		return engine.AlwaysFails
	default:
		return engine.Open
	}
}

// snowflakeNaive is the generator as it is copied from page to page.
func snowflakeNaive() *engine.Scenario {
	return &engine.Scenario{
		Name:     "snowflake-naive",
		Shows:    "the commonly copied generator repeats ids",
		Problems: []string{"data-inconsistency"},
		Twin:     "snowflake-rollback",
		Params:   append(idParams("2", "4", "80", "8192"), backParam("50ms")),
		Validate: func(v engine.Values) error {
			if v.Int("batch") <= snowflake.PerMilli {
				return fmt.Errorf("batch=%d: such a batch may fit into one millisecond; want %d or more", v.Int("batch"), snowflake.PerMilli+1)
			}
			return nil
		},
		Declare: func(v engine.Values) engine.Declaration {
			return engine.Declaration{
				Model: faults.Model{Kinds: []faults.Kind{"clock_step"}, Step: idStep},
				Properties: []engine.Declared{
					{Property: idsUnique, Promise: engine.AlwaysFails},
					{Property: idsIncreasing, Promise: engine.AlwaysFails},
					{Property: "snowflake.positive", Promise: engine.Open}, // a clock before the epoch
					{Property: idsDisjoint, Promise: engine.Open},          // a restart, which only a plan can add
				},
				Chaos: 10 * time.Second,
				Quiet: 30 * time.Second,
			}
		},
		Config: calm,
		Script: func(v engine.Values, seed uint64) []faults.Entry {
			target := faults.On(sim.Server(1 + kit.DrawnBelow(seed, "whose clock", v.Int("nodes"))))
			return []faults.Entry{{Fault: faults.ClockStep{Target: target, By: -v.Duration("back")},
				At: sim.Time(kit.DrawnTime(seed, "clock goes back", 1, 100*time.Millisecond, 250*time.Millisecond))}}
		},
		Build: func(b *engine.Build) {
			for i := range b.Values.Int("nodes") {
				b.World.AddServer(naive.New(ownWorker(i + 1)))
			}
			b.World.AddInvariant(invariant.All(invariant.System{Epoch: sim.WallEpoch})...)
			judgeRanges(b)
			addIDClients(b, snowflake.Client{Apart: true, Think: sim.Uniform(0, 10*time.Millisecond)})
		},
		Operations: ops.IDs(),
	}
}
