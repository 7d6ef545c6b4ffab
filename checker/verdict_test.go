package checker_test

import (
	"fmt"
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/sim/history"
)

func TestCombine(t *testing.T) {
	const u, h, v = checker.Unknown, checker.Holds, checker.Violated
	for _, c := range []struct {
		in   []checker.Verdict
		want checker.Verdict
	}{
		{nil, h},
		{[]checker.Verdict{h, h}, h},
		{[]checker.Verdict{h, u, h}, u},
		{[]checker.Verdict{u, v, h}, v},
		{[]checker.Verdict{v, u}, v},
	} {
		if got := checker.Combine(c.in...); got != c.want {
			t.Errorf("Combine(%v) = %v, want %v", c.in, got, c.want)
		}
	}
}

func TestMerge(t *testing.T) {
	holds := checker.Result{Property: "p", Verdict: checker.Holds, Key: "a", Checked: 2, Steps: 5, Detail: "fine"}
	unsure := checker.Result{Property: "p", Verdict: checker.Unknown, Key: "b", Checked: 3, Steps: 7, Detail: "unsure"}
	wrong := checker.Result{Property: "p", Verdict: checker.Violated, Key: "c", Checked: 4, Steps: 9, Detail: "wrong"}
	for _, c := range []struct {
		in      []checker.Result
		verdict checker.Verdict
		key     string
		detail  string
		checked int
	}{
		{nil, checker.Holds, "", "there are no operations to check", 0},
		{[]checker.Result{holds}, checker.Holds, "a", "fine", 2},
		{[]checker.Result{holds, holds}, checker.Holds, "", "each of the 2 partitions, 4 operations in all, has a legal order", 4},
		{[]checker.Result{holds, unsure, holds}, checker.Unknown, "b", "unsure", 7},
		{[]checker.Result{unsure, wrong, holds, wrong}, checker.Violated, "c", "wrong", 13},
	} {
		got := checker.Merge(c.in)
		if got.Verdict != c.verdict || got.Key != c.key || got.Detail != c.detail || got.Checked != c.checked {
			t.Errorf("Merge(%v) = %+v, want %v on %q: %q, %d checked", c.in, got, c.verdict, c.key, c.detail, c.checked)
		}
	}
}

func TestVerdictNames(t *testing.T) {
	for v, want := range map[checker.Verdict]string{
		checker.Unknown: "unknown", checker.Holds: "holds", checker.Violated: "violated", 9: "verdict(9)",
	} {
		if got := v.String(); got != want {
			t.Errorf("verdict %d is called %q, want %q", uint8(v), got, want)
		}
	}
}

// A specification names its operations wherever a result speaks of them, whatever words and
// rules there are.
func TestDescribedOperations(t *testing.T) {
	s := spec.Register(0)
	s.Describe = func(in spec.RegisterOp[int]) string { return fmt.Sprintf("step %d of %d", in.Access, in.Value) }
	h := []history.Op{
		{ID: history.ID{Client: 1, N: 1}, Process: 1, Outcome: history.OK, Invoked: 1, Returned: 2,
			Input: spec.RegisterOp[int]{Access: spec.Write, Value: 7}, Output: spec.RegisterResult[int]{OK: true}},
		{ID: history.ID{Client: 1, N: 2}, Process: 1, Outcome: history.OK, Invoked: 2, Returned: 3, // at the same instant
			Input: spec.RegisterOp[int]{Access: spec.Read}, Output: spec.RegisterResult[int]{}},
	}
	results, err := checker.Linearizable(h, s, 0)
	if err != nil {
		t.Fatal(err)
	}
	r := results[0]
	if want := "stale read: c1#2 step 1 of 0 returned 0 although c1#1 step 2 of 7 was acknowledged before c1#2 began and nothing wrote 0 in between"; r.Detail != want {
		t.Errorf("%s\nwant\n%s", r.Detail, want)
	}
	if len(r.Ops) != 2 || r.Ops[0].String() != "c1#2 step 1 of 0 -> 0" || r.Ops[1].Call() != "step 2 of 7" || r.Ops[1].Invoked != 1 {
		t.Errorf("the operations are %v", r.Ops)
	}
	if h[0].Asked != "" {
		t.Error("the history was changed")
	}
}
