package analysis_test

import (
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/reporttest"
	"distsim/internal/report/analysis"
	"distsim/internal/report/certify"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/simtest"
)

func scenario(t *testing.T, name string) *scenarios.Scenario {
	t.Helper()
	s, ok := scenarios.Find(scenarios.All(), name)
	if !ok {
		t.Fatalf("no scenario %s", name)
	}
	return s
}

// failing is seed 1 of a scenario, and the property that it violates.
func failing(t *testing.T, name string) (reduce.Subject, *run.Result, string) {
	t.Helper()
	s := scenario(t, name)
	r, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1}, scenarios.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return s.Subject(), r.Result, reduce.Broken(r.Result, nil)
}

// strict is a scenario without its expected violations, so that they fail a go test.
type strict struct{ *scenarios.Scenario }

func (s strict) System(given []faults.Param) (*run.System, []faults.Param, error) {
	system, params, err := s.Scenario.System(given)
	if err != nil {
		return nil, nil, err
	}
	for i := range system.Declared {
		system.Declared[i].Promise = run.Holds
	}
	return system, params, nil
}

// TestFailingScenario is the go test that TestSweepSimctlAndGoTestShrinkAlike in cmd/simctl/cli runs.
func TestFailingScenario(t *testing.T) {
	name := os.Getenv("FAILING_SCENARIO")
	if name == "" {
		t.Skip("run by another test")
	}
	simtest.Run(t, simtest.Config{System: strict{scenario(t, name)}, Seeds: 1}, nil)
}

func TestRunShrinksExplainsAndCertifies(t *testing.T) {
	s, failed, property := failing(t, "even-cluster")
	f, err := analysis.Run(s, failed, analysis.Options{Property: property, Explain: true, Certify: true, Shrink: analysis.FewFaults})
	if err != nil {
		t.Fatal(err)
	}
	if got, was := len(f.Small.Servers), len(failed.Servers); got >= was || f.Search.Size().Records >= f.Search.Before.Records {
		t.Errorf("%d servers and %v, want less than %d and %v", got, f.Search.Size(), was, f.Search.Before)
	}
	if p := f.Page("even-cluster"); p.Why == "" || !strings.HasPrefix(p.Title, "even-cluster, seed ") || len(p.Result.Trace.Records()) == 0 {
		t.Errorf("the report %q lacks its name, its records or its explanation %q", p.Title, p.Why)
	}
	c, err := certify.Check(s, f.Plan, property, certify.Options{})
	if err != nil || c.Verdict != certify.There || c.Before.Broken == 0 {
		t.Errorf("the unchanged system: got %+v, %v; want the bug still there, and a baseline", c, err)
	}
}

func TestAnalyzeListsThePropertyFirst(t *testing.T) {
	s, failed, _ := failing(t, "split-brain")
	violated := failed.Recorded().Expect.Properties
	if len(violated) < 2 {
		t.Fatalf("the run violates %v, want two properties", violated)
	}
	for _, p := range violated {
		f, err := reporttest.Analyze(s, failed.Plan, analysis.Options{Property: p.Name})
		if err != nil {
			t.Fatal(err)
		}
		if e := f.Plan.Expect; e.Properties[0] != p || len(e.Properties) != len(violated) || e.Near.Of != 0 || f.Why != nil {
			t.Errorf("%s: got %+v and %v, want it first, and no step that was not asked for", p.Name, e, f.Why)
		}
	}
}

func TestPropertyThatHolds(t *testing.T) {
	s, failed, _ := failing(t, "split-brain")
	o := analysis.Options{Property: "panic", Shrink: analysis.FewFaults, Explain: true}
	if _, err := analysis.Run(s, failed, o); !errors.Is(err, shrink.ErrHolds) {
		t.Errorf("Run: got %v, want %v", err, shrink.ErrHolds)
	}
	if f, err := reporttest.Analyze(s, failed.Plan, o); err == nil || f == nil || f.Why != nil {
		t.Errorf("Analyze: got %v, %v; want the run without an explanation, and an error", f, err)
	}
}

// unlucky panics for one seed in 200, and has another trace for each seed.
type unlucky struct{}

func (unlucky) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if _, boot := m.(sim.Boot); boot {
		env.Arm(struct{}{}, time.Duration(1+env.Intn("delay", 1_000_000))*time.Microsecond)
	} else if env.Intn("luck", 200) == 0 {
		panic("unlucky")
	}
}

func TestRareFailureGetsFutures(t *testing.T) {
	system := &run.System{Chaos: 2 * time.Second, MinChaos: 2 * time.Second,
		Build: func(s *run.Setup) { s.World.AddServer(func() sim.Node { return unlucky{} }) }}
	for seed := range uint64(2000) {
		r, err := system.Run(faults.Plan{Version: faults.Version, Seed: seed}, run.Options{})
		if err != nil || reduce.Broken(r, nil) == "" {
			continue
		}
		f, err := reporttest.Analyze(reduce.Subject{Run: system.Run}, r.Plan, analysis.Options{Property: "panic", Certify: true})
		if err != nil {
			t.Fatal(err)
		}
		if e := f.Plan.Expect; certify.Enough(e.Near) != 0 || e.Futures.Broken == 0 {
			t.Errorf("got %+v, want too few perturbed plans that fail, and futures that do", e)
		}
		return
	}
	t.Fatal("no seed fails")
}

// A seed means the same faults to simctl fixed as to simctl run. Only shrinking asks for those of a hunt.
func TestSubjectDrawsAsAHuntOnlyWhenAsked(t *testing.T) {
	s, differ := scenario(t, "raft"), false
	for seed := range uint64(8) {
		plan, hashes := faults.Plan{Version: faults.Version, Seed: seed}, map[uint64]bool{}
		for _, thorough := range []bool{false, true} {
			want, err1 := s.Run(plan, scenarios.Options{Drawn: thorough})
			got, err2 := s.Subject().Run(plan, run.Options{Thorough: thorough})
			if err := errors.Join(err1, err2); err != nil {
				t.Fatal(err)
			}
			if hashes[got.Hash] = true; got.Hash != want.Result.Hash {
				t.Errorf("seed %d, thorough %t: the subject runs other faults than the scenario", seed, thorough)
			}
		}
		differ = differ || len(hashes) == 2
	}
	if !differ {
		t.Error("Thorough changes no run")
	}
}

func TestShrinkingDrawsAsAHuntForSystemsWithSizes(t *testing.T) {
	s, failed, property := failing(t, "split-brain")
	for _, sizes := range []reduce.Sizes{s.Sizes, nil} {
		thorough := false
		watched := reduce.Subject{Sizes: sizes, Run: func(plan faults.Plan, o run.Options) (*run.Result, error) {
			thorough = thorough || o.Thorough
			return s.Run(plan, o)
		}}
		if _, err := analysis.Run(watched, failed, analysis.Options{Property: property, Shrink: analysis.FewFaults}); err != nil || thorough != (sizes != nil) {
			t.Errorf("with sizes %t: thorough %t, %v", sizes != nil, thorough, err)
		}
	}
}
