package guestkits

import (
	"slices"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/dev/reporttest"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim/simtest"
)

func TestTheAnalysisOfTwoHoldersIsBrief(t *testing.T) {
	k, runs := lockOf(t, "", trustingClient), 0
	cfg := k.Config()
	cfg.Records, cfg.Repeat = true, -1
	subject := reduce.Subject{Run: func(plan faults.Plan, _ run.Options) (*run.Result, error) {
		runs++
		o, err := simtest.Replay(cfg, plan, k.Build)
		if err != nil {
			return nil, err
		}
		return o.Result, nil
	}}
	plan, err := planfile.Read("testdata/two-holders.yaml") // few seeds have a step after their violation
	if err != nil {
		t.Fatal(err)
	}
	f, err := reporttest.Analyze(subject, plan, analysis.Options{Property: "one-holder", Explain: true, Budget: analysis.Budget{Later: 1}})
	if err != nil {
		t.Fatal(err)
	}
	end := f.Why.Steps[len(f.Why.Steps)-1].AtNS
	if !slices.ContainsFunc(f.Small.Stories()[0].Steps, func(s story.Step) bool { return s.AtNS > end }) {
		t.Fatal("the run has no step after its violation, so this tests nothing")
	}
	if slices.ContainsFunc(f.Why.Steps, func(s counterfactual.Step) bool { return s.AtNS > end && !s.Fault }) {
		t.Errorf("a step follows the violation:\n%s", text(f.Why))
	}

	runs = 0
	unusual := counterfactual.Rank(subject, f.Small, "one-holder", counterfactual.RankOptions{Budget: 100_000_000})
	if len(unusual.Steps) > 0 || runs > 45 {
		t.Errorf("got %d unusual steps after %d runs, want none after at most half of 90", len(unusual.Steps), runs)
	}
}

func text(x *counterfactual.Explanation) string {
	var b strings.Builder
	_ = x.WriteText(&b, 0)
	return b.String()
}
