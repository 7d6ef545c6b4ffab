package page

import (
	"fmt"
	"testing"

	"distsim/checker"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

func TestEdgesMarkTheirSteps(t *testing.T) {
	op := history.Op{Input: ops.Txn{Steps: []ops.Step{
		{Kind: ops.StepRead, Key: "x"}, {Kind: ops.StepWrite, Key: "x", Value: "1"}, {Kind: ops.StepRead, Key: "y"}, {Kind: ops.StepAppend, Key: "y", Value: "2"},
	}}}
	for kind, want := range map[string]string{"ww": "[[] [1] [] [2]]", "wr": "[[1] [] [] [2]]", "rw": "[[] [1] [2] []]", "realtime": "[[] [] [] []]"} {
		in, out := &arrow{1, checker.Dependency{Kind: kind, Key: "x"}}, &arrow{2, checker.Dependency{Kind: kind, Key: "y"}}
		if kind == "realtime" {
			in.Key, out.Key = "", ""
		}
		var got [][]int
		for _, s := range boxOf(op, in, out).Steps {
			got = append(got, s.Edges)
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%s: got %v, want %s", kind, got, want)
		}
	}
}

func TestFoldKeepsMarkedSteps(t *testing.T) {
	steps := make([]boxStep, 100)
	steps[60].Edges = []int{1}
	got := fold(steps)
	if len(got) != 10 || got[7].Folded != 53 || got[8].Edges == nil || got[9].Folded != 39 {
		t.Errorf("got %+v, want 7 steps, 53 folded, the marked one and 39 folded", got)
	}
}
