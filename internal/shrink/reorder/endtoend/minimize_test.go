// These tests use packages that import reorder. Next to its internal tests, they would make go test compile those a second time.
package reorder_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/run/extent"
	"distsim/internal/run/reenact"
	"distsim/internal/shrink/reorder"
	"distsim/sim"
)

type example struct {
	name     string
	bug      bug
	property string
	kinds    []faults.Kind
	edit     func(*run.System)
	steps    int    // at most
	needs    string // in the plan's file
}

func (x example) system(b bug) *run.System {
	s := system(b, x.property, x.kinds...)
	if x.edit != nil {
		x.edit(s)
	}
	return s
}

func kinds(list string) (all []faults.Kind) {
	for _, k := range strings.Fields(list) {
		all = append(all, faults.Kind(k))
	}
	return all
}

var examples = []example{
	{"a crash", noSync, "kept", kinds("crash pause loss straggler"), nil, 5, "crash: {target: n1}"},
	{"no fault but crashes", noSync, "kept", kinds("crash"), nil, 7, "crash: {target: n1}"},
	{"a panic", noSync, "panic", kinds("crash pause loss"), nil, 5, "crash: {target: n1}"},
	{"limits on who is down", noSync, "kept", kinds("crash pause loss"), func(s *run.System) {
		s.Model.MaxDown, s.Model.Protected, s.Model.MinDowntime = 2, []sim.NodeID{backup}, 300*ms
	}, 12, "pause: {target: n3}"},
	{"after a setup", noSync, "kept", kinds("crash pause loss"), func(s *run.System) {
		s.Setup = sim.Go(func(p *sim.Proc) { p.Sleep(100 * ms) })
	}, 9, "start:"},
	{"a failed sync", ignoresError, "kept", kinds("crash pause loss sync_fail"), nil, 5, "sync_fail"},
	{"reordered writes", trustsOrder, "intact", kinds("crash pause loss disk_stall"), func(s *run.System) {
		s.Model.CrashModels = []sim.CrashModel{sim.KeepSubset}
	}, 6, "keep-subset"},
	{"a crash within a step", indexFirst, "intact", kinds("crash pause loss"), func(s *run.System) {
		s.Model.CrashModels = []sim.CrashModel{sim.KeepAll}
		step := sim.Identity{Subject: sim.OfMessage, Node: sim.Client(2), Peer: primary, Name: "reorder_test.add", K: 20}
		s.Script = func(uint64) []faults.Entry {
			return []faults.Entry{{Fault: faults.Crash{Target: faults.On(primary), Model: sim.KeepAll, BeforeEffect: 2}, After: step, For: 200 * ms}}
		}
	}, 4, "before_effect: 2"},
	{"FIFO links", trustsLink, "intact", kinds("partition pause hold loss"), func(s *run.System) { s.World.Net.FIFO = true }, 6, "partition"},
	{"a drifting clock", noMargin, "backed", kinds("clock_drift pause loss partition"), nil, 7, "clock_drift"},
	{"an audit", noSync, "audited", kinds("crash pause loss"), nil, 9, "max_chaos"},
	{"work that stays open", noRetry, run.RestProperty, kinds("pause loss partition"), nil, 4, "lost: true"},
	{"a lossy network", noRetry, run.RestProperty, kinds("pause"), func(s *run.System) { s.World.Net.Loss = 50_000 }, 4, "lost: true"},
	{"an audit after a long downtime", noSync, "audited", kinds("crash pause loss"), func(s *run.System) { s.Model.MinDowntime = 300 * ms }, 12, "max_chaos: 3"},
	{"a stall", noRetry, faults.ProgressProperty, kinds("pause loss partition"), nil, 4, "lost: true"},
}

func mustRun(t *testing.T, s *run.System, plan faults.Plan, ask *run.Minimize) *run.Result {
	t.Helper()
	if ask != nil {
		ask.Search = reorder.Search
	}
	r, err := s.Run(plan, run.Options{Records: true, Shortcuts: run.Shortcuts{Minimize: ask}})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func stepsOf(r *run.Result) int { return len(extent.Steps(r, &r.Findings[0])) }

// longFailure is the plan of the first seed that fails after more than 200 steps.
func longFailure(t *testing.T, s *run.System) faults.Plan {
	t.Helper()
	for seed := uint64(1); seed <= 2000; seed++ {
		r := mustRun(t, s, faults.Plan{Version: faults.Version, Scenario: "counter", Seed: seed}, nil)
		if len(r.Findings) > 0 && r.OutsideModel == nil && stepsOf(r) > 200 {
			r.Plan.Semantics = faults.Semantics
			return r.Plan
		}
	}
	t.Fatal("no seed has a long failure")
	return faults.Plan{}
}

// The saved plan is short and within the fault model, fails with the bug, and passes without it.
func TestMinimizedPlans(t *testing.T) {
	for _, x := range examples {
		t.Run(x.name, func(t *testing.T) {
			buggy := x.system(x.bug)
			small := mustRun(t, buggy, longFailure(t, buggy), &run.Minimize{Property: x.property, Budget: 500_000})
			text, err := planfile.Encode(small.Plan)
			if err != nil {
				t.Fatal(err)
			}
			saved, err := planfile.Decode("small.yaml", text)
			if err != nil {
				t.Fatal(err)
			}
			r := mustRun(t, buggy, saved, nil)
			if len(r.Findings) == 0 || r.Findings[0].Property != x.property || r.OutsideModel != nil || r.Hash != small.Hash {
				t.Fatalf("got %v, outside the model: %v; want the same violation of %s from\n%s", r.Findings, r.OutsideModel, x.property, text)
			}
			if n := stepsOf(r); n > x.steps || !strings.Contains(string(text), x.needs) {
				t.Errorf("got %d steps, want at most %d and %q in\n%.1500s", n, x.steps, x.needs, text)
			}
			if fixed := mustRun(t, x.system(correct), saved, nil); len(fixed.Findings) > 0 {
				t.Errorf("the corrected code fails too: %v\n%s", &fixed.Findings[0], text)
			}
		})
	}
}

func TestResultDependsOnlyOnTheFailureAndTheBudget(t *testing.T) {
	s := examples[0].system(noSync)
	plan := longFailure(t, s)
	minimized := func(budget uint64) *run.Result {
		return mustRun(t, s, plan, &run.Minimize{Property: "kept", Budget: budget})
	}
	a, hurried, b := minimized(200_000), minimized(1), minimized(200_000)
	if !reflect.DeepEqual(a.Plan, b.Plan) || a.Minimized != b.Minimized || !a.Minimized.Converged {
		t.Errorf("two searches differ, or did not end: %+v and %+v", a.Minimized, b.Minimized)
	}
	if hurried.Minimized.Converged || hurried.Minimized.Runs > 10 || len(hurried.Findings) == 0 {
		t.Errorf("without a budget: got %+v and %v, want a failure after a few runs", hurried.Minimized, hurried.Findings)
	}
}

func TestSearchKeepsToWhatItIsAsked(t *testing.T) {
	s := examples[0].system(noSync)
	plan := longFailure(t, s)
	severalAdditions := func(f *run.Finding) bool { return !strings.HasSuffix(f.Detail, " 1 additions") }
	r := mustRun(t, s, plan, &run.Minimize{Property: "kept", Budget: 200_000, Keeps: severalAdditions,
		Restrictions: reenact.Restrictions{Least: map[string]time.Duration{"crash": 100 * ms, "pause": 100 * ms}, AllOrNone: true}})
	if stepsOf(r) > 15 || !severalAdditions(&r.Findings[0]) {
		t.Errorf("got %v after %d steps, want several additions in few steps", &r.Findings[0], stepsOf(r))
	}
	if slices.ContainsFunc(r.Plan.Faults, func(e faults.Entry) bool { return e.For < 100*ms }) {
		t.Errorf("a fault is too short: %v", r.Plan.Faults)
	}
	if slices.ContainsFunc(r.Plan.Quotas, func(q faults.Quota) bool { return q.Ops > 0 }) {
		t.Errorf("a client ends in the middle of its work: %v", r.Plan.Quotas)
	}
}

func override(purpose sim.Purpose, kind sim.OutcomeKind, value int64) faults.Plan {
	id := sim.Identity{Subject: sim.OfMessage, Node: primary, Peer: backup, Name: "reorder_test.ping", K: 1, Purpose: purpose}
	return faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}, Overrides: []faults.Override{{ID: id, Kind: kind, Value: value}}}
}

func TestLongLatencyIsWithinTheModelOfAStraggler(t *testing.T) {
	for _, c := range []struct {
		kind    faults.Kind
		latency time.Duration
		within  bool
	}{
		{"straggler", time.Second, true},
		{"straggler", 2 * time.Second, false},
		{"delay", time.Second, false},
		{"hold", time.Second, false}, // it would not let later messages overtake
	} {
		plan := override(sim.ForLatency, sim.Value, int64(c.latency))
		if r := mustRun(t, system(correct, "kept", c.kind), plan, nil); (r.OutsideModel == nil) != c.within {
			t.Errorf("%+v: outside the model: %v", c, r.OutsideModel)
		}
	}
}

// Otherwise a search could starve a replica with overrides, and blame it for not catching up.
func TestLinkIsNotHealthyUnderOverrides(t *testing.T) {
	for _, c := range []struct {
		plan        faults.Plan
		least, most time.Duration
	}{
		{override(sim.ForLoss, sim.Chance, 1), 30 * ms, 70 * ms},
		{override(sim.ForLatency, sim.Value, int64(500*ms)), 530 * ms, 570 * ms},
		{override(sim.ForLatency, sim.Value, int64(6*ms)), 0, 0},
	} {
		w := mustRun(t, system(correct, "kept"), c.plan, nil).World
		if since := time.Duration(w.HealthySince(primary, backup)); since < c.least || since > c.most || w.HealthySince(primary, sim.Server(3)) != 0 {
			t.Errorf("%v: healthy since %v, want %v … %v, on that link only", c.plan.Overrides, since, c.least, c.most)
		}
	}
}

func TestMaxChaosEndsTheFaultPhase(t *testing.T) {
	for least, want := range map[time.Duration]time.Duration{0: 100 * ms, 300 * ms: 300 * ms} {
		plan := faults.Plan{Version: faults.Version, Seed: 1, MinChaos: least, MaxChaos: 100 * ms}
		s := system(correct, "kept")
		s.Quiet = ms
		if r := mustRun(t, s, plan, nil); r.Phases[0].To != sim.Time(want) || r.History.OK != 60 {
			t.Errorf("with min_chaos %v: got %v and %+v, want its end at %v, and all operations", least, r.Phases, r.History, want)
		}
	}
}
