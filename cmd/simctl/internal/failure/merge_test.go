package failure

import (
	"slices"
	"testing"

	"distsim/internal/hunt/engine"
	"distsim/internal/plan/matrix"
)

func TestAMergeKeepsWhatNoShardHasTested(t *testing.T) {
	first := []string{"recipes: a, b, c", "faults: pause", "disk errors", "a crash of db"}
	second := []string{"recipes: c, a", "faults: crash", "disk errors"}
	if got, want := commonLines(first, second), []string{"recipes: a, c", "disk errors"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestASecondCauseOfABatchIsSelectedAndHasAPlan(t *testing.T) {
	further := engine.Failure{Seed: 1, NarrowCause: "recovers", Artifact: "second.yaml"}
	rep := &engine.HuntReport{
		Causes:   []engine.Cause{{NarrowName: "exit", Smallest: 1}},
		Failures: []engine.Failure{{Seed: 1, NarrowCause: "exit", Artifact: "first.yaml", Further: []engine.Failure{further}}},
	}
	rep.Coverage.Matrix = &matrix.Report{Cells: []matrix.Entry{{Cause: "exit", Plan: "other.yaml"}, {}, {Cause: "recovers", Plan: "second.yaml"}}}
	if got, want := PlanOfEachCause(rep), []string{"first.yaml", "second.yaml"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := new(Finds).Selected(rep); len(got) != 2 {
		t.Errorf("%d failures are selected, want both", len(got))
	}
	rep.Known = []engine.KnownCause{{Name: "a broad name", NarrowNames: []string{"recovers"}}}
	if got := FurtherCauses(rep); len(got) > 0 {
		t.Errorf("an accepted cause is selected: %v", got)
	}
}
