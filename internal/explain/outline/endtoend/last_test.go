package outline_test

import (
	"slices"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/explain/outline"
	"distsim/internal/run"
	"distsim/internal/run/injected"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

func TestWithoutBudgetTheLastFaultsAreTested(t *testing.T) {
	const many, seeds = 12, 2000
	scenario, _ := scenarios.Find(scenarios.All(), "raft-joint-naive")
	subject := scenario.Subject()
	for seed := range uint64(seeds) {
		r, err := subject.Run(faults.Plan{Version: faults.Version, Seed: seed + 1}, run.Options{Thorough: true})
		if err != nil {
			t.Fatal(err)
		}
		if !r.Verdict().Broken() || len(r.Plan.Faults) < many {
			continue
		}
		if r, err = subject.Run(r.Plan, run.Options{Records: true}); err != nil {
			t.Fatal(err)
		}
		property := reduce.Broken(r, nil)
		told := outline.Of(subject, r, property, outline.Options{Budget: 1})
		if !strings.Contains(told.Tested, "earlier faults.") {
			continue
		}
		marks, judge, entries := 0, reduce.NewJudge(subject, r, property), injected.Entries(r.Plan.Faults, r.Trace)
		for _, step := range told.Steps {
			for i, struck := range r.Trace.Struck {
				if !step.Fault || struck.Fault != step.Record || entries[i] == injected.None {
					continue
				}
				marks++
				without := r.Plan.Clone()
				without.MinChaos, without.Faults = injected.Lasting(without, r.Trace), slices.Delete(without.Faults, entries[i], entries[i]+1)
				if _, fails := judge.Fails(without); fails {
					t.Errorf("seed %d: %q is marked, but the run fails without it", seed+1, step.Text)
				}
			}
		}
		if marks == 0 {
			t.Errorf("seed %d: no fault is marked, although the outline says %q", seed+1, told.Tested)
		}
		return
	}
	t.Fatalf("no outline of %d seeds has tested only its last faults", seeds)
}
