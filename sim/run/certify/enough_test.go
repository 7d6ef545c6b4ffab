package certify_test

import (
	"math"
	"testing"

	"distsim/faults"
	"distsim/sim/run/certify"
)

// Whatever the true failure rate, a bug that keeps it is certified in at most 1 case of 1,000. The
// chance is summed over all counts that 100 runs can give.
func TestEnoughBoundsFalseCertificates(t *testing.T) {
	const runs = 100
	var need [runs + 1]int
	for k := range need {
		need[k] = certify.Enough(faults.Near{Broken: k, Of: runs, Distinct: true})
	}
	for rate := 0.0001; rate < 1; rate *= 1.05 {
		certified, ofCount := 0.0, math.Pow(1-rate, runs)
		for k, n := range need {
			if n > 0 {
				certified += ofCount * math.Pow(1-rate, float64(n))
			}
			ofCount *= float64(runs-k) / float64(k+1) * rate / (1 - rate)
		}
		if certified >= 0.001 {
			t.Errorf("at a rate of %.4f the chance of a false certificate is %.5f", rate, certified)
		}
	}
	for k, want := range map[int]int{0: 0, 1: 0, 2: 0, 3: 891, 100: 20} {
		if need[k] != want {
			t.Errorf("%d of %d failed: %d runs are enough, want %d", k, runs, need[k], want)
		}
	}
}
