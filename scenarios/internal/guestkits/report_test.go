package guestkits

import (
	"slices"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/dev/reporttest"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/plan/schedule"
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
	var seeds []int // whose faults aim at the clock of a holder
	for seed := 1; len(seeds) < 25; seed++ {
		if theme := (schedule.Test{Skewed: true}).Recipe(uint64(seed)).Theme; theme == schedule.SlowHolder || theme == schedule.ClockHandovers {
			seeds = append(seeds, seed)
		}
	}
	var f *analysis.Failure
	var end int64
	goesOn := func(s story.Step) bool { return s.AtNS > end }
	for ; f == nil || !slices.ContainsFunc(f.Small.Stories()[0].Steps, goesOn); seeds = seeds[1:] {
		if len(seeds) == 0 {
			t.Fatal("no run has a step after its violation, so this tests nothing")
		}
		plan := try(t, k.Config(), seeds[0], k.Build).Plan
		plan.Quotas = []faults.Quota{{Client: 1, Ops: 3}, {Client: 2, Ops: 3}, {Client: 3, Ops: 3}}
		plan.Faults = slices.DeleteFunc(plan.Faults, func(e faults.Entry) bool { return e.Fault.Kind() == "clock_offset" })
		if explained, err := reporttest.Analyze(subject, plan, analysis.Options{Property: "one-holder", Explain: true, Budget: analysis.Budget{Later: 1}}); err == nil {
			f, end = explained, explained.Why.Steps[len(explained.Why.Steps)-1].AtNS
		}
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
