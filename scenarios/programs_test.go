package scenarios_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/scenarios"
	"distsim/sim"
)

// A scenario in another process may fail to run a seed, which is no fault of the program.
func TestHuntElsewhereFails(t *testing.T) {
	lost := errors.New("the other process has ended")
	s := &scenarios.Scenario{Name: "far", Elsewhere: func(faults.Plan, run.Options) (*run.Result, error) { return nil, lost }}
	hunt := engine.Hunt{Scenario: s, From: 1, To: 9, Workers: 2}
	if r, err := hunt.Run(context.Background()); !errors.Is(err, lost) {
		t.Errorf("got %+v and %v, want the error of the other process", r, err)
	}
}

// A seed may choose its guests, and so its build. That is not a change of the program during the hunt.
func TestHuntElsewhereTellsAChangedProgramFromOtherGuests(t *testing.T) {
	for name, c := range map[string]struct {
		build func(seed uint64, runs int) bool
		want  string
	}{
		"chosen by the seed": {func(seed uint64, _ int) bool { return seed%2 == 0 }, "<nil>"},
		"changed":            {func(_ uint64, runs int) bool { return runs > 3 }, "far has changed since the first seeds of this hunt ran; start a new hunt"},
	} {
		runs, system := 0, run.System{Build: func(*run.Setup) {}}
		s := &scenarios.Scenario{Name: "far", Declare: func(scenarios.Values) scenarios.Declaration { return scenarios.Declaration{AllowNoSuccess: true} }}
		s.Elsewhere = func(plan faults.Plan, opt run.Options) (*run.Result, error) {
			r, err := system.Run(plan, opt)
			runs++
			r.Build = fmt.Sprint(c.build(plan.Seed, runs))
			return r, err
		}
		hunt := engine.Hunt{Scenario: s, From: 1, To: 9, Workers: 1}
		if _, err := hunt.Run(t.Context()); fmt.Sprint(err) != c.want {
			t.Errorf("%s: got the error %v, want %s", name, err, c.want)
		}
	}
}

// A verdict on the history as a whole has no instant, and of several on one property the first
// is shown, as in every other report.
func TestPropertyReports(t *testing.T) {
	said := []checker.Result{{Property: "sums", Verdict: checker.Violated, Detail: "first"}, {Property: "sums", Verdict: checker.Violated, Detail: "last"},
		{Property: "sums", Verdict: checker.Unknown, Detail: "too long"}}
	s := &scenarios.Scenario{
		Name:    "summing",
		Declare: func(scenarios.Values) scenarios.Declaration { return scenarios.Declaration{Chaos: time.Second} },
		Config:  func(scenarios.Values) sim.Config { return sim.Config{} },
		Build:   func(b *scenarios.Build) { b.JudgeBy(func() ([]checker.Result, error) { return said, nil }) },
	}
	r, err := s.Run(faults.Plan{Version: faults.Version}, scenarios.Options{})
	if err != nil {
		t.Fatal(err)
	}
	p := r.Report.Properties[0]
	if p.Detail != "first" || p.Verdict != "violated" || p.AtNS != 0 || p.Violation.Property != "" {
		t.Errorf("got %+v, want the first violation, without an instant", p)
	}
}

// What a program gets that calls this package as simctl does, with fewer fields set.
func TestPrograms(t *testing.T) {
	find := func(name string) *scenarios.Scenario {
		s, ok := scenarios.Find(scenarios.All(), name)
		if !ok {
			t.Fatalf("there is no %s", name)
		}
		return s
	}
	one := *find("livelock-spread")
	one.Vary = &scenarios.Vary{Param: "spread", Values: []string{"150ms"}, Seeds: 2, Measures: one.Vary.Measures}
	if r, err := one.Experiment(context.Background(), nil, 1, 1, nil); err != nil || len(r.Rows) != 1 {
		t.Errorf("an experiment without progress: %v, %v", r, err)
	}
	small := *find("twopc-exhaustive")
	small.Cases = &scenarios.Cases{Of: []scenarios.Family{{Params: small.Cases.Of[0].Params}}}
	if r, err := small.Explore(context.Background(), nil, 1, 1, nil); err != nil || r.Families[0].Cases != 1 {
		t.Errorf("an enumeration without progress: %+v, %v", r, err)
	}

	hunt := engine.Hunt{Scenario: find("split-brain"), From: 1, To: 4, Declared: 2}
	r, err := hunt.Run(context.Background())
	if err != nil || len(r.Seen) != 2 || r.Declared != 4 {
		t.Errorf("Hunt.Declared is 2: %d of %d runs are listed, %v", len(r.Seen), r.Declared, err)
	}
	if got, want := r.Seen[1].Report.Replay, "simctl replay split-brain --seed 2"; got != want {
		t.Errorf("replay: got %q, want %q", got, want)
	}
	plan := faults.Plan{Version: 1, Seed: 7, Params: []faults.Param{{Name: "nodes", Value: "3"}, {Name: "ops", Value: "200"}}}
	raft, err := find("raft").Run(plan, scenarios.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if got, want := raft.Report.Replay, "simctl replay raft --seed 7 --shape default --set nodes=3"; got != want {
		t.Errorf("replay: got %q, want %q", got, want)
	}
}
