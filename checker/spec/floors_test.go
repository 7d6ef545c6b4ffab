package spec_test

import (
	"math"
	"testing"

	"distsim/internal/dev/testlevel"
)

// A tally is how often each explanation is given in a whole sweep. It shows that a test which looks for wrong
// explanations has seen enough of each.
type tally struct {
	seeds  int
	least  int // for fixed seeds, however few; a sample may have less by chance
	counts map[string]int
}

// check requires the counts of some seeds to be near their share. If a history adds at most k to a count with the mean
// m, it is below m - sqrt(24km) with a probability under e^-12 (Chernoff): less than 1 in 10,000 for 16 counts.
func (w tally) check(t *testing.T, seeds, k int, got map[string]int) {
	t.Helper()
	least := testlevel.Pick(t, w.least, 0, w.least)
	for anomaly, whole := range w.counts {
		mean := float64(whole) * float64(seeds) / float64(w.seeds)
		if want := max(least, int(mean-math.Sqrt(24*float64(k)*mean))); got[anomaly] < want {
			t.Errorf("%q was given %d times in %d seeds, want at least %d", anomaly, got[anomaly], seeds, want)
		}
	}
}
