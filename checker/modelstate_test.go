package checker_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"distsim/checker"
	"distsim/sim/history"
	"distsim/testdata/generators/histories"
)

// total is the state of a counter whose operations add their input, and return the sum.
type total struct{ Sum int }

func totals() porcupine.Model {
	return (&porcupine.NondeterministicModel{
		Init: func() []any { return []any{total{}} },
		Step: func(state, in, out any) []any {
			if sum := state.(total).Sum + in.(int); out == history.Unknown || out == sum {
				return []any{total{sum}}
			}
			return nil
		},
		DescribeOperation: func(in, out any) string { return fmt.Sprintf("add(%d) -> %v", in, out) },
	}).ToModel()
}

func TestAViolationShowsTheStateOfTheModel(t *testing.T) {
	const twice = "answer as if an operation took effect twice"
	for _, c := range []struct {
		h            []history.Op
		detail, fact string
		ops          int
	}{
		{inTurn(5, 7), "; the model can still have its first state, {Sum:0}", "unexplainable answer to add", 1},
		{inTurn(5, 5, 0, 5, 1, 9), "; after c1#1 add(5) -> 5, the model can have the state {Sum:5}", "unexplainable answer to add", 2},
		{inTurn(5, 5, 2, 7, 0, 5), "the model can have the state {Sum:7}; the result would be right before c1#2", "stale answer to add", 2},
		{inTurn(5, 5, 2, 9), "the result would be right after one more effect of c1#2", twice, 2},
		{inTurn(4, 4, -2, 0), "the result would be right after one more effect of c1#2", twice, 2},
		{inTurn(5, 5, 2, 7, 0, 12), "the result would be right after one more effect of c1#1 add(5) -> 5", twice, 3},
		{inTurn(5, history.Unknown, 0, 5, 0, 6), "the model can have the state {Sum:5}", "unexplainable answer to add", 2},
	} {
		results, err := checker.Porcupine(c.h, totals(), 0, history.Unknown)
		if err != nil {
			t.Fatal(err)
		}
		if r := results[0]; !strings.HasSuffix(r.Detail, c.detail) || r.Evidence.Fact != c.fact || len(r.Ops) != c.ops {
			t.Errorf("got %q, %q and %v; want %q, %q and %d operations", r.Detail, r.Evidence.Fact, r.Ops, c.detail, c.fact, c.ops)
		}
	}
}

func TestAnAnswerThatSawARepeatedEffectIsNotBlamed(t *testing.T) {
	h := []history.Op{histories.Done(1, 1, 1, 6, 2, 4), histories.Done(2, 1, 2, 3, 0, 2)}
	results, err := checker.Porcupine(h, totals(), 0, history.Unknown)
	if err != nil {
		t.Fatal(err)
	}
	if r := results[0]; r.Ops[0].ID != h[0].ID || !strings.HasSuffix(r.Detail, "after one more effect of c1#1") {
		t.Errorf("got %q about %v", r.Detail, r.Ops)
	}
}

func TestAViolationUsesDescribeState(t *testing.T) {
	results, err := checker.Porcupine(inTurn(cell{1, 3}, 0, cell{2, 4}, 0, cell{2, 0}, 9), cells(), 0)
	got := checker.Merge(results).Detail
	if err != nil || !strings.Contains(got, "operations on object 2") || !strings.HasSuffix(got, "the model can have the state <holds 4") {
		t.Errorf("got %q and the error %v", got, err)
	}
	facts := checker.Merge(results).Evidence
	if other, _ := facts.AnswerAt(2); other.Call != "cell{1 3}" || other.Output != "#0" {
		t.Errorf("the answer about the other object is %+v", other)
	}
}
