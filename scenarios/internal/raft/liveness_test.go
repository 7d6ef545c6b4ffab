package raft

import (
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// unanimous is a mutant: Raft that wants everybody's vote. Whenever somebody is
// down for good it cannot go on.
func unanimous() *engine.Scenario {
	s := raftFamily("unanimous", "", counting(func(n int) int { return n }))
	s.Params = kit.KVParams("5", 1)
	return s
}

// Progress is promised while a minority has failed for good, and a system that
// needs the minority is caught in every run.
func TestProgressFails(t *testing.T) {
	for seed := uint64(1); seed <= testlevel.Size[uint64](1, 5); seed++ {
		r := scenariotest.MustRun(t, unanimous(), scenariotest.Seeded(seed), engine.Options{}).Report
		i := slices.IndexFunc(r.Properties, func(p engine.PropertyReport) bool { return p.Name == kit.Progress })
		p := r.Properties[i]
		if p.Verdict != "stalled" || r.Verdict != "stalled" || r.Exit() != 1 || !p.Undeclared() {
			t.Errorf("seed %d: progress %s, run %s, exit %d; want stalled, not as declared", seed, p.Verdict, r.Verdict, r.Exit())
		}
		l := r.Liveness
		if l == nil || l.AnsweredNS != nil || len(l.Core) != 3 || l.NoLasso == "" {
			t.Errorf("seed %d: liveness %+v", seed, l)
		}
		if last := r.Phases[len(r.Phases)-1]; last.Name != "core" {
			t.Errorf("seed %d: a stalled run ends in its core phase, not in %s", seed, last.Name)
		} else if bound := last.FromNS + l.BoundNS; p.AtNS != bound {
			t.Errorf("seed %d: stalled at %d, want %d, when the bound had passed", seed, p.AtNS, bound)
		}
	}
}

// onlyFirst is three servers of which only n1 answers, and who is promised to be well.
func onlyFirst(core ...faults.Group) *engine.Scenario {
	return &engine.Scenario{
		Name:   "only-first",
		Params: []engine.Param{{Name: "keys", Default: "1", Min: 1, Max: 1}},
		Declare: func(engine.Values) engine.Declaration {
			return engine.Declaration{Live: &engine.Liveness{Core: core, Bound: 2 * time.Second, Probe: kit.KVProbe}}
		},
		Config: func(engine.Values) sim.Config {
			return sim.Config{Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}}
		},
		Build: func(b *engine.Build) {
			for _, well := range []sim.Time{1, 0, 0} {
				b.World.AddServer(func() sim.Node { return &late{well: well} })
			}
		},
		Judge: func(engine.Values, *sim.World) ([]checker.Result, error) { return nil, nil },
	}
}

// A scenario can promise progress while certain servers are well. The mutant that draws
// its core from all stalls when the one that matters is out.
func TestCoreThatSomeServersAreAlwaysIn(t *testing.T) {
	first := faults.Group{Members: []sim.NodeID{sim.Server(1)}, Well: 1}
	stalled := 0
	for seed := uint64(1); seed <= 20; seed++ {
		r := scenariotest.MustRun(t, onlyFirst(first, faults.Group{Well: 1}), scenariotest.Seeded(seed), engine.Options{}).Report
		if l := r.Liveness; r.Verdict != "holds" || len(l.Core) != 2 || l.Core[0] != "n1" {
			t.Errorf("seed %d: %s, %+v; want progress with n1 and another", seed, r.Verdict, l)
		}
		if scenariotest.MustRun(t, onlyFirst(faults.AnyOf(2)...), scenariotest.Seeded(seed), engine.Options{}).Report.Verdict == "stalled" {
			stalled++
		}
	}
	if stalled < 2 || stalled > 15 {
		t.Errorf("of 20 seeds %d stall when the core is any two, want about a third", stalled)
	}
}

// A core that is too small is asked nothing, and it says who is missing.
func TestProgressIsUnknownWithoutACore(t *testing.T) {
	all := faults.Group{Members: []sim.NodeID{sim.Server(2), sim.Server(3), sim.Server(4)}, Well: 3}
	r := scenariotest.MustRun(t, onlyFirst(all), scenariotest.Seeded(1), engine.Options{}).Report
	want := "of [n2, n3, n4] only 2 can still run, but 3 are needed"
	if p := r.Properties[0]; p.Name != kit.Progress || p.Verdict != "unknown" || p.Detail != want || r.Exit() != 3 {
		t.Errorf("%s is %s (%s), exit %d; want unknown, %q", p.Name, p.Verdict, p.Detail, r.Exit(), want)
	}
}

// A run that never came to the question has no answer.
func TestProgressIsUnknownAfterAPanic(t *testing.T) {
	s := *raftScenario()
	build := s.Build
	s.Build = func(b *engine.Build) {
		build(b)
		b.World.At(sim.Time(time.Second), func(*sim.World) { panic("a bug") })
	}
	r := scenariotest.MustRun(t, &s, scenariotest.Seeded(1), engine.Options{}).Report
	for _, p := range r.Properties {
		if p.Name == kit.Progress && (p.Verdict != "unknown" || p.Detail == "") {
			t.Errorf("progress is %s (%s), want unknown", p.Verdict, p.Detail)
		}
	}
	if r.Verdict != "violated" {
		t.Errorf("the run is %s, want violated: it panicked", r.Verdict)
	}
}

// A livelock is a lasso that begins where the bound ends and lasts one election
// timeout, whatever the number of servers; a recorded run shows the same one.
func TestLivelockIsALasso(t *testing.T) {
	for _, nodes := range []string{"2", "5", "9"}[:testlevel.Size(1, 3)] {
		plan := scenariotest.Seeded(1)
		plan.Params = []faults.Param{{Name: "nodes", Value: nodes}, {Name: "timeout", Value: "200ms"}}
		for _, records := range []bool{false, true} {
			l := scenariotest.MustRun(t, livelock(), plan, engine.Options{Records: records}).Report.Liveness.Lasso
			if l == nil || l.To-l.From != sim.Time(200*time.Millisecond) {
				t.Fatalf("%s nodes: got %+v, want a lasso of 200ms", nodes, l)
			}
			if state := strings.Join(l.State, "\n"); strings.Count(state, "role=candidate") != int(nodes[0]-'0') {
				t.Errorf("%s nodes: not all are candidates:\n%s", nodes, state)
			}
		}
	}
}

// One server that is quicker than the others ends it.
func TestLivelockEndsWithAnyDifference(t *testing.T) {
	s := *livelock()
	build := s.Build
	s.Build = func(b *engine.Build) {
		build(b)
		b.World.Drift(sim.Server(2), 200_000)
	}
	r := scenariotest.MustRun(t, &s, scenariotest.Seeded(1), engine.Options{}).Report
	if r.Liveness.AnsweredNS == nil {
		t.Errorf("n2's clock runs a fifth faster, and still nobody leads: %+v", r.Liveness)
	}
}

// The bound of the Raft scenarios against what happens: the slowest of many runs
// needs a small part of it.
func TestSweepProgressBound(t *testing.T) {
	h := scenariotest.Few(t, 5, 500, 10)
	for _, nodes := range []string{"1", "3", "5", "9"} {
		var took []int64
		for seed := h.From; seed <= h.To; seed++ {
			plan := scenariotest.Seeded(seed)
			plan.Params = []faults.Param{{Name: "nodes", Value: nodes}}
			l := scenariotest.MustRun(t, raftScenario(), plan, engine.Options{}).Report.Liveness
			if l == nil || l.AnsweredNS == nil {
				t.Fatalf("%s nodes, seed %d: %+v", nodes, seed, l)
			}
			took = append(took, *l.AnsweredNS)
		}
		slices.Sort(took)
		slowest := time.Duration(took[len(took)-1])
		t.Logf("%s nodes: p50 %v, p99 %v, max %v", nodes, time.Duration(took[len(took)/2]), time.Duration(took[len(took)*99/100]), slowest)
		if bound := raftScenario().Declare(mustValues(t, nodes)).Live.Bound; slowest > bound/4 {
			t.Errorf("%s nodes: the slowest of %d runs took %v, more than a quarter of the bound %v", nodes, len(took), slowest, bound)
		}
	}
}

func mustValues(t *testing.T, nodes string) engine.Values {
	t.Helper()
	v, err := raftScenario().Resolve([]engine.Value{{Name: "nodes", Text: nodes}})
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// Clients that have nothing to do, because a plan lists no operations, do not end the
// chaos before the plan's faults have struck.
func TestListedFaultsStrikeWithoutOperations(t *testing.T) {
	plan := scenariotest.Seeded(1)
	plan.Workload = &faults.Workload{}
	plan.Faults = []faults.Entry{{Fault: faults.Isolate{Target: faults.On(sim.Server(1))}, At: sim.Time(2 * time.Second), For: time.Second}}
	run := scenariotest.MustRun(t, raftScenario(), plan, engine.Options{Records: true})
	struck := slices.ContainsFunc(run.World.Trace().Records(), func(r sim.Record) bool {
		return r.Kind == sim.KindFault && r.At == sim.Time(2*time.Second)
	})
	if chaos := run.Report.Phases[0]; !struck || chaos.ToNS != int64(3*time.Second) {
		t.Errorf("struck is %t, and chaos ends at %v; want the fault to strike and to end", struck, time.Duration(chaos.ToNS))
	}
}

// A run that stalls is measured when its bound has passed, whatever comes while the
// proof is sought.
func TestStalledRunIsMeasuredAtTheBound(t *testing.T) {
	s := onlyFirst(faults.Group{Members: []sim.NodeID{sim.Server(2)}, Well: 1})
	build := s.Build
	s.Build = func(b *engine.Build) {
		build(b)
		events := b.Samples("events")
		b.World.AddInvariant(sim.Observe(func(w *sim.World, _ sim.NodeID) { events.Add(time.Duration(w.Now())) }))
	}
	r := scenariotest.MustRun(t, s, scenariotest.Seeded(1), engine.Options{}).Report
	m := r.Measures[0]
	if r.Verdict != "stalled" || m.Samples < 200 || m.Max > r.Liveness.BoundNS {
		t.Errorf("%s with %d samples up to %v, want those of the 2s until it stalled", r.Verdict, m.Samples, time.Duration(m.Max))
	}
	if r.VirtualNS <= r.Liveness.BoundNS {
		t.Error("the run ended with its bound: this test proves nothing")
	}
}
