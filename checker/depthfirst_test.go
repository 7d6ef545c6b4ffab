package checker_test

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/dev/testlevel"
	"distsim/sim/history"
	"distsim/testdata/generators/histories"
)

// A search that goes back at every turn finds the same.
func TestGoingBackLosesNothing(t *testing.T) {
	count := map[checker.Verdict]int{}
	shape := histories.Shape{Clients: 4, Keys: 1, Ops: 9, Doubt: 10, Lies: 15, Letters: true}
	for _, patience := range []int{1, 3} {
		defer checker.SetPatience(patience)()
		for seed := range testlevel.Size[uint64](400, 4000) {
			h := histories.Random(shape, rand.New(rand.NewPCG(seed, uint64(patience))).IntN)
			slices.SortFunc(h, func(a, b history.Op) int { return cmp.Compare(a.Invoked, b.Invoked) })
			want := checker.Violated
			if histories.Linearizable(h) {
				want = checker.Holds
			}
			if got := checker.ByDescent(h, spec.KV()); got != want {
				t.Fatalf("seed %d, patience %d: %v, brute force says %v: %v", seed, patience, got, want, h)
			}
			count[want]++
		}
	}
	if count[checker.Holds] < testlevel.Size(150, 2000) || count[checker.Violated] < testlevel.Size(150, 2000) {
		t.Errorf("generator is lopsided: %v", count)
	}
}
