package consistency

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/checker"
	"distsim/checker/levels"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv/eventual"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Stores whose replicas agree in the end, by what becomes of concurrent writes. When all has healed,
// and the replicas had time to exchange what they know, auditors ask each of them for every key.

const (
	eventualChaos = 5 * time.Second
	settling      = 5 * time.Second // for replicas that can reach each other to agree
)

// auditsAt is when auditors begin: clients have come to an end by then, as an operation takes 200 ms
// at most once all has healed.
func auditsAt(v engine.Values) time.Duration {
	return eventualChaos + settling + time.Duration(v.Int("ops")/v.Int("clients"))*200*time.Millisecond
}

// eventualStore is such a store, with one configuration.
type eventualStore struct {
	name, shows, twin string
	cfg               eventual.Config
	mix               eventual.Mix // zero: mostly gets and puts
	script            func(engine.Values, uint64) []faults.Entry

	holds  []string          // what is promised, and judged
	broken []engine.Declared // what else is judged
}

func (e eventualStore) scenario() *engine.Scenario {
	judged := slices.Clone(e.holds)
	for _, d := range e.broken {
		judged = append(judged, d.Property)
	}
	return &engine.Scenario{
		Name:     e.name,
		Shows:    e.shows,
		Problems: []string{"data-inconsistency"},
		Twin:     e.twin,
		Params:   e.params(),
		Declare: func(v engine.Values) engine.Declaration {
			return engine.Declaration{Model: storeModel(v.Int("nodes")), Properties: e.broken, Chaos: eventualChaos, Quiet: 30 * time.Second, Marks: e.marks()}
		},
		Config: func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Script: e.script,
		Build:  func(b *engine.Build) { e.build(b, e.cfg) },
		Weaker: func(engine.Values) []engine.Weakening {
			if !slices.Contains(e.holds, levels.Regular) {
				return nil
			}
			return []engine.Weakening{{Name: "one-replica", Shows: "reads and writes wait for only one replica (R=W=1)", Build: func(b *engine.Build) {
				cfg := e.cfg
				cfg.R, cfg.W = 1, 1
				e.build(b, cfg)
			}}}
		},
		Tolerates:  []string{kit.AllDown, kit.ClockRates},
		Judge:      judgeEventual(judged),
		Operations: eventual.Operations(),
	}
}

// params are drawn by hunts if nothing is declared as violated.
func (e eventualStore) params() []engine.Param {
	params := kit.Defaults(storeParams(), engine.Value{Name: "keys", Text: "5"}, engine.Value{Name: "ops", Text: "150"})
	if len(e.broken) > 0 {
		return params
	}
	return kit.Drawing(params, storeDraws())
}

// marks are what servers come to.
func (e eventualStore) marks() []string {
	if e.cfg.Sloppy {
		return []string{"eventual.read-repair", "eventual.handoff"}
	}
	return []string{"eventual.read-repair"}
}

func (e eventualStore) build(b *engine.Build, cfg eventual.Config) {
	for range b.Values.Int("nodes") {
		b.World.AddServer(cfg.Server)
	}
	b.World.AddInvariant(cfg.Converges(b.Values.Int("nodes")))
	addPlainClients(b, func(n, keys int) sim.Node {
		return eventual.Client{Ops: n, Keys: keys, Mix: cmp.Or(e.mix, eventual.Mix{Get: 5, Put: 4, Delete: 1}), Think: storeThink(), Workload: b.Operations()}.Node()
	})
	addAuditors(b)
}

// addAuditors adds a client for each replica, which asks it at the end for every key.
func addAuditors(b *engine.Build) {
	for _, id := range b.World.Servers() {
		b.World.AddClient(eventual.Auditor{Replica: id, At: auditsAt(b.Values), Keys: b.Values.Int("keys")}.Node)
	}
}

// byAuditor reports whether an operation is one of those at the end.
func byAuditor(v engine.Values) func(*history.Op) bool {
	return func(o *history.Op) bool { return o.ID.Client > v.Int("clients") }
}

// judgeEventual judges some properties of the end of a run, and whether gets were regular.
func judgeEventual(properties []string) func(engine.Values, *sim.World) ([]checker.Result, error) {
	return func(v engine.Values, w *sim.World) ([]checker.Result, error) {
		h := w.History()
		results, err := levels.Final(h, byAuditor(v))
		if err != nil {
			return nil, err
		}
		if o := lateWrite(v, h); o != nil {
			for i := range results {
				results[i] = checker.Result{Property: results[i].Property, Detail: fmt.Sprintf("undecided: %v ran after the replicas should have converged; make the clients finish earlier", *o)}
			}
		}
		results = slices.DeleteFunc(results, func(r checker.Result) bool { return !slices.Contains(properties, r.Property) })
		if slices.Contains(properties, levels.Regular) {
			r, err := levels.JudgeRegular(h)
			if err != nil {
				return nil, err
			}
			results = append(results, r)
		}
		return results, nil
	}
}

// lateWrite is a write that was not over when replicas began to settle; nil: there is none.
func lateWrite(v engine.Values, h []history.Op) *history.Op {
	for i := range h {
		o := &h[i]
		if in, ok := o.Input.(ops.Op); ok && in.Kind != ops.Get && max(o.InvokedAt, o.ReturnedAt) > auditsAt(v)-settling {
			return o
		}
	}
	return nil
}

// kvEventual is the store as it should be.
func kvEventual() *engine.Scenario {
	s := eventualStore{name: "kv-eventual", shows: "quorums and repair: replicas converge",
		cfg:    eventual.Config{Resolve: eventual.Hybrid{}, Grace: eventualChaos}, // no fault lasts longer
		script: cutOffSome,
		holds:  []string{levels.Converges, levels.NoLostUpdate, levels.NoResurrection, levels.Regular},
	}.scenario()
	s.Params = kit.Defaults(s.Params, engine.Value{Name: "nodes", Text: "5"}) // so that a key has servers that are not its homes
	return crashing(s)
}

// crashing lets hunts draw runs in which many servers crash, which a store needs its disks for.
func crashing(s *engine.Scenario) *engine.Scenario {
	s.Params = append(s.Params, engine.Param{Name: "crashes", Kind: engine.Bool, Default: "false", Draw: []string{"false", "false", "true"},
		Help: "servers crash one after another, each soon after another server has missed writes"})
	script := s.Script
	s.Script = func(v engine.Values, seed uint64) []faults.Entry {
		switch {
		case v.Bool("crashes"):
			return crashAfterCuts(v, seed)
		case script == nil:
			return nil
		}
		return script(v, seed)
	}
	return s
}

// cutOffSome isolates one replica for three seconds, or cuts off one or two at a time for about one.
func cutOffSome(v engine.Values, seed uint64) []faults.Entry {
	if seed%2 == 0 {
		return cutOffOne(v, seed)
	}
	return cutOffReplicas(v, seed)
}

// crashAfterCuts isolates one replica after the other, and crashes another just before that ends: what
// the one has missed the other has on disk.
func crashAfterCuts(v engine.Values, seed uint64) (plan []faults.Entry) {
	nodes, at := v.Int("nodes"), 100*time.Millisecond
	for k := 1; at < eventualChaos-time.Second; k++ {
		order := kit.DrawnTime(seed, "who", k, 0, time.Duration(nodes*(nodes-1))*time.Millisecond)
		who := int(order / time.Millisecond)
		first, second := who%nodes, (who%nodes+1+who/nodes)%nodes
		cut := kit.DrawnTime(seed, "missed for", k, 100*time.Millisecond, 300*time.Millisecond)
		plan = append(plan,
			faults.Entry{Fault: faults.Isolate{Target: faults.On(sim.Server(first + 1))}, At: sim.Time(at), For: cut},
			faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(second + 1))}, At: sim.Time(at + cut - 20*time.Millisecond), For: 20 * time.Millisecond})
		at += cut + 100*time.Millisecond
	}
	return plan
}

// kvLWW loses one of two concurrent writes, with the best of clocks.
func kvLWW() *engine.Scenario {
	return eventualStore{name: "kv-lww", shows: "last write wins: a concurrent write is lost", twin: "kv-siblings",
		cfg: eventual.Config{Resolve: eventual.Hybrid{}}, holds: []string{levels.Converges},
		broken: []engine.Declared{{Property: levels.NoLostWrite, Promise: engine.SometimesFails}},
	}.scenario()
}

// kvSiblings keeps both, and lets a client that has read them decide.
func kvSiblings() *engine.Scenario {
	return crashing(eventualStore{name: "kv-siblings", shows: "concurrent writes are kept as siblings",
		twin: "kv-lww", cfg: eventual.Config{Resolve: eventual.Siblings{}},
		holds: []string{levels.Converges, levels.NoLostWrite, levels.NoLostUpdate, levels.NoResurrection},
	}.scenario())
}

// kvTombstone forgets deletes while a replica that missed them is still cut off.
func kvTombstone() *engine.Scenario {
	s := eventualStore{name: "kv-tombstone", shows: "early tombstone GC: a deleted key returns", twin: "kv-eventual",
		cfg:    eventual.Config{Resolve: eventual.Hybrid{}, Grace: 300 * time.Millisecond, AntiEntropy: 50 * time.Millisecond},
		mix:    eventual.Mix{Get: 2, Put: 3, Delete: 3},
		script: cutOffOne, holds: []string{levels.Converges},
		broken: []engine.Declared{{Property: levels.NoResurrection, Promise: engine.SometimesFails}},
	}.scenario()
	s.Params = kit.Defaults(s.Params, engine.Value{Name: "keys", Text: "40"}) // one that is written again hides what came back
	return s
}

// cutOffOne cuts one replica off for nearly all of the time.
func cutOffOne(v engine.Values, seed uint64) []faults.Entry {
	if seed%10 < 3 {
		return nil
	}
	alone := sim.Server(1 + int(seed/10)%v.Int("nodes"))
	return []faults.Entry{{Fault: faults.Isolate{Target: faults.On(alone)},
		At: sim.Time(kit.DrawnTime(seed, "cut at", 1, 500*time.Millisecond, 1500*time.Millisecond)), For: 3 * time.Second}}
}

// kvSloppy counts servers that are no homes of the key.
func kvSloppy() *engine.Scenario {
	s := eventualStore{name: "kv-sloppy", shows: "sloppy quorum: a stale read despite R+W>N", twin: "kv-eventual",
		cfg:    eventual.Config{Resolve: eventual.Hybrid{}, Sloppy: true},
		script: cutOffReplicas, holds: []string{levels.Converges},
		broken: []engine.Declared{{Property: levels.Regular, Promise: engine.SometimesFails}},
	}.scenario()
	s.Params = kit.Defaults(s.Params, engine.Value{Name: "nodes", Text: "5"})
	return s
}

// cutOffReplicas cuts two replicas off from the others, one after the other and then both. Clients
// still reach them.
func cutOffReplicas(v engine.Values, seed uint64) (plan []faults.Entry) {
	if seed%10 < 3 {
		return nil
	}
	nodes, at := v.Int("nodes"), 100*time.Millisecond
	for k := 1; k <= 3; k++ {
		first := (k + int(seed/10)) % nodes
		side := []sim.NodeID{sim.Server(first + 1), sim.Server((first+1)%nodes + 1)}[:1+k%2]
		cut := kit.DrawnTime(seed, "cut for", k, 1000*time.Millisecond, 1500*time.Millisecond)
		plan = append(plan, faults.Entry{Fault: faults.Partition{Target: faults.On(side...)}, At: sim.Time(at), For: cut})
		at += cut + kit.DrawnTime(seed, "joined for", k, 50*time.Millisecond, 200*time.Millisecond)
	}
	return plan
}
