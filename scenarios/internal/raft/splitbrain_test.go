package raft

import (
	"regexp"
	"slices"
	"strconv"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/testlevel"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/hunt/engine"
	"distsim/internal/report/analysis"
	"distsim/scenarios/internal/kit"
)

func TestSweepSplitBrainOfEverySize(t *testing.T) {
	sizes := []int{20, 3, 4, 6, 99}
	for n := 5; n <= 99; n++ {
		if !slices.Contains(sizes, n) {
			sizes = append(sizes, n)
		}
	}
	for _, n := range testlevel.Pick(t, sizes[:4], sizes[:20], sizes) {
		plan := scenariotest.Seeded(uint64(n))
		plan.Params = []faults.Param{{Name: "nodes", Value: strconv.Itoa(n)}}
		r := scenariotest.MustRun(t, splitBrain(), plan, engine.Options{}).Report
		if r.Exit() != 0 || r.History.OK != r.History.Ops {
			t.Errorf("%d nodes: exit %d with %+v, want all three violations and all operations answered", n, r.Exit(), r.History)
		}
		if most := uint64(n*n*150 + 3000); r.Events > most {
			t.Errorf("%d nodes: %d events, want at most %d: heartbeats for some seconds", n, r.Events, most)
		}
	}
}

func TestSweepSplitBrainIsExplainedByItsPartition(t *testing.T) {
	testlevel.Costly(t)
	s := splitBrain()
	for seed := 1; seed <= testlevel.Pick(t, 1, 2, 60); seed++ {
		failing := scenariotest.MustRun(t, s, scenariotest.Seeded(uint64(seed)), engine.Options{})
		for _, property := range []string{onePrimary, ackedKept, kit.Linearizable} {
			small, err := analysis.Run(s.Subject(), failing.Result, analysis.Options{Property: property, Shrink: analysis.FewFaults})
			if err != nil {
				t.Fatal(err)
			}
			why, err := counterfactual.Explain(s.Subject(), scenariotest.MustRun(t, s, small.Search.Plan, engine.Options{Records: true}).Result, property, counterfactual.Options{})
			if err != nil {
				t.Fatal(err)
			}
			if !slices.ContainsFunc(why.Steps, func(x counterfactual.Step) bool {
				return x.Without == counterfactual.Needed && partitionStep.MatchString(x.Text)
			}) {
				t.Errorf("seed %d, %s: no step names a partition as needed: %+v", seed, property, why.Steps)
			}
		}
	}
}

var partitionStep = regexp.MustCompile(`network splits|cannot reach each other|partial partition`)
