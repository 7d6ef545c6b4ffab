package checker_test

import (
	"strings"
	"testing"

	"distsim/checker"
	"distsim/sim/history"
	. "distsim/testdata/generators/histories"
)

// add is an operation on a counter: it adds so much, and answers the sum.
type add struct {
	counter string
	much    int
}

var counters = checker.Spec[int, add, int]{
	Name: "counter", Init: func() int { return 0 }, Partition: func(in add) string { return in.counter },
	Step: func(sum int, in add, out int, known bool) (int, bool) {
		return sum + in.much, !known || out == sum+in.much
	},
}

// Hard counters, of which nobody knows which of 30 additions took effect, do not keep an
// obvious mistake waiting.
func TestHardPartitionsDoNotStarveAnEasyOne(t *testing.T) {
	var h []history.Op
	for client, name := range []string{"a", "b", "c", "d"} {
		for i := range 30 {
			h = append(h, Doubt(10+client, i+1, uint64(i+1), add{name, 2 << i}))
		}
		h = append(h, Done(1, client+1, uint64(50+2*client), uint64(51+2*client), add{name, 0}, 4294967295))
	}
	h = append(h, Done(2, 1, 60, 61, add{"e", 1}, 3))
	results, err := checker.Linearizable(h, counters, 0)
	if err != nil {
		t.Fatal(err)
	}
	steps := int64(0)
	for _, r := range results {
		steps += r.Steps
	}
	if r := checker.Merge(results); r.Verdict != checker.Violated || r.Key != "e" || steps > 50_000 {
		t.Errorf("%v after %d steps: %s", r.Verdict, steps, r.Detail)
	}
	if r := results[0]; r.Verdict != checker.Unknown || !strings.Contains(r.Detail, "another part of the history has a violation") {
		t.Errorf("the first counter is %v: %s", r.Verdict, r.Detail)
	}
}

// An undecided result can be judged again, alone and merged with others.
func TestRetry(t *testing.T) {
	results := bySearch(t, hard(25), 150)
	for _, r := range []checker.Result{results[0], checker.Merge(append(results, results...))} {
		if r.Verdict != checker.Unknown {
			t.Fatalf("with 150 steps %v", r.Verdict)
		}
		if more := r.Retry(100_000); more.Verdict != checker.Violated || r.Retry(150).Verdict != checker.Unknown {
			t.Errorf("with 100,000 steps %v, with 150 again %v", more.Verdict, r.Retry(150).Verdict)
		}
	}
}
