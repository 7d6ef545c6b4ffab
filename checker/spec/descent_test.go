package spec_test

import (
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

// The searches agree with brute force as well, with and without Matters.
func TestSweepSearchesAgreeWithBruteForce(t *testing.T) {
	from, to := sweep.Few(t, testlevel.Size(500, 2_500), 500_000, 15_000)
	count := map[checker.Verdict]int{}
	for seed := from; seed <= to; seed++ {
		shape := crowds[seed%len(crowds)]
		shape.Letters = seed%3 == 0
		h := seeded(shape, uint64(seed))
		s := spec.KV()
		s.Order = nil
		if seed%2 == 0 {
			s.Matters = nil
		}
		got, want := verdict(t, h, s), bruteVerdict(h)
		if got != want {
			t.Fatalf("seed %d: %v, brute force says %v: %v", seed, got, want, h)
		}
		count[got]++
	}
	// Measured: 65% and 35% of 50,000. Fewer than 1 in 10,000 samples fail by chance.
	if n := to - from + 1; count[checker.Holds] < n/4 || count[checker.Violated] < n/4 {
		t.Errorf("of %d histories %v", n, count)
	}
}
