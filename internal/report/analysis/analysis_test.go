package analysis_test

import (
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

func stopIf(left *bool) analysis.Stop {
	return func() string {
		if *left {
			return "the user has left"
		}
		return ""
	}
}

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
		before, after           bool // the ranking, the user leaves
		ranked, baseline, noted bool
	}{
		{name: "before the ranking", before: true, after: true, noted: true},
		{name: "after the ranking", after: true, ranked: true, noted: true},
		{name: "never", ranked: true, baseline: true},
	} {
		left := false
		r, err := analysis.Run(s.Subject(), failed.Result, analysis.Options{
			Property: reduce.Broken(failed.Result, nil), Explain: true, Rank: true, Certify: true,
			Budget: analysis.Budget{Search: 20_000, Later: 200_000, Stop: stopIf(&left)},
			AroundRanking: func(rank func()) {
				left = c.before
				rank()
				left = c.after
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
	_, err = analysis.Run(subject, failed.Result, analysis.Options{
		Property: reduce.Broken(failed.Result, nil), Explain: true, Rank: true, Certify: true,
		Budget: analysis.Budget{Search: 20_000, Stop: stopIf(&stopped)},
		AroundSearch: func(search analysis.Search) (shrink.Found, error) {
			defer func() { runs, stopped = 0, true }()
			return search(reduce.Options{})
		},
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
		ranked, hints := false, false
		_, err = analysis.Run(s.Subject(), failed.Result, analysis.Options{
			Property: reduce.Broken(failed.Result, nil), Budget: analysis.Budget{Later: 1000}, Shrink: analysis.AsItIs,
			Explain: true, TextOnly: true, Rank: true, BuiltIn: c.builtIn,
			RankElsewhere: func(_ *run.Result, _ string, o counterfactual.RankOptions) *counterfactual.Unusual {
				ranked, hints = true, len(o.Shown) > 0
				return nil
			},
		})
		if err != nil || ranked != c.hints || hints != c.hints {
			t.Errorf("%+v: ranked %t, hints %t, error %v", c, ranked, hints, err)
		}
	}
}
