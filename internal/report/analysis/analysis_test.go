package analysis_test

import (
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/explain/causes"
	"distsim/internal/report/analysis"
	"distsim/internal/report/triage"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

// A user may interrupt the analysis when its ranking begins, or when that has ended.
func TestWhatAnInterruptLeaves(t *testing.T) {
	testlevel.Costly(t)
	s, _ := scenarios.Find(scenarios.All(), "even-cluster")
	failed, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1}, scenarios.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name                    string
		rankFirst, afterRanking bool
		ranked, baseline, noted bool
	}{
		{name: "baseline first, before the ranking", baseline: true, noted: true},
		{name: "baseline first, after the ranking", afterRanking: true, ranked: true, baseline: true},
		{name: "ranking first, before it", rankFirst: true, noted: true},
		{name: "ranking first, after it", rankFirst: true, afterRanking: true, ranked: true, noted: true},
	} {
		stopped := false
		stop := func() bool { return stopped }
		bounds := reduce.Options{Budget: 20_000, Stop: stop}
		r, err := analysis.Run(s.Subject(), failed.Result, analysis.Options{
			Options: triage.Options{
				Property: reduce.Broken(failed.Result, nil), Search: bounds, ExplainBudget: 200_000,
				Explain: true, Rank: true, Certify: true,
			},
			Stop:         stop,
			LaterStopped: func() string { return "the user has left" },
			RankFirst:    c.rankFirst,
			AroundSearch: func(search analysis.Search) (*triage.Failure, error) { return search(bounds) },
			AroundRanking: func(rank analysis.Rank) *causes.Unusual {
				stopped = !c.afterRanking
				defer func() { stopped = true }()
				return rank()
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		ranked := r.Why.Unusual != nil
		baseline := r.Plan.Expect.Near.Of > 0
		noted := strings.Contains(strings.Join(r.Unfinished.Notes, " "), "the user has left")
		if ranked != c.ranked || baseline != c.baseline || noted != c.noted {
			t.Errorf("%s: ranked %t, baseline %t, noted %t; want %t, %t, %t", c.name, ranked, baseline, noted, c.ranked, c.baseline, c.noted)
		}
	}
}

func TestAnInterruptedSearchIsFollowedOnlyByTheRunsToPrint(t *testing.T) {
	s, _ := scenarios.Find(scenarios.All(), "even-cluster")
	failed, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1}, scenarios.Options{})
	if err != nil {
		t.Fatal(err)
	}
	subject, runs, stopped := s.Subject(), 0, false
	inner := subject.Run
	subject.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		runs++
		return inner(plan, o)
	}
	stop := func() bool { return stopped }
	bounds := reduce.Options{Budget: 20_000, Stop: stop}
	_, err = analysis.Run(subject, failed.Result, analysis.Options{
		Options:      triage.Options{Property: reduce.Broken(failed.Result, nil), Search: bounds, Explain: true, Rank: true, Certify: true},
		Stop:         stop,
		LaterStopped: func() string { return "the user has left" },
		RankFirst:    true,
		AroundSearch: func(search analysis.Search) (*triage.Failure, error) {
			defer func() { runs, stopped = 0, true }()
			return search(bounds)
		},
		AroundRanking: func(rank analysis.Rank) *causes.Unusual { return rank() },
	})
	if err != nil || runs != 2 {
		t.Errorf("got %v and %d runs, want only those for the records and the fields", err, runs)
	}
}

// The ranking takes seconds, so a text that has no use for it goes without.
func TestWhichTextsGetHints(t *testing.T) {
	for _, c := range []struct {
		scenario       string
		builtIn, hints bool
	}{{"split-brain", false, true}, {"split-brain", true, false}, {"livelock", false, false}} {
		s, _ := scenarios.Find(scenarios.All(), c.scenario)
		failed, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1}, scenarios.Options{})
		if err != nil {
			t.Fatal(err)
		}
		never, ranked, hints := func() bool { return false }, false, false
		_, err = analysis.Run(s.Subject(), failed.Result, analysis.Options{
			Options: triage.Options{
				Property: reduce.Broken(failed.Result, nil), Search: reduce.Options{Stop: never}, ExplainBudget: 1000,
				Explain: true, TextOnly: true, Rank: true,
				RankElsewhere: func(_ *run.Result, _ string, o causes.RankOptions) *causes.Unusual {
					ranked, hints = true, len(o.Shown) > 0
					return nil
				},
			},
			Stop: never, Shrunk: true, BuiltIn: c.builtIn,
			AroundRanking: func(rank analysis.Rank) *causes.Unusual { return rank() },
		})
		if err != nil || ranked != c.hints || hints != c.hints {
			t.Errorf("%+v: ranked %t, hints %t, error %v", c, ranked, hints, err)
		}
	}
}
