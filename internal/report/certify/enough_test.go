package certify_test

import (
	"math"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/report/certify"
)

const mostBefore = 100

// A needs has Enough for k failures of m runs at [m][k].
type needs [mostBefore + 1][mostBefore + 1]int

// A baseline says whether Measure ends after k failures in m runs. nil stands for the worst rule that there is.
type baseline func(k, m int) bool

// falseCertificate is the exact chance that a bug which keeps its rate is certified, by backward induction over all counts.
func (need *needs) falseCertificate(rate float64, ends baseline) float64 {
	var chance [mostBefore + 2]float64 // by k, given the counts after m runs
	for m := mostBefore; m >= 0; m-- {
		for k := range m + 1 {
			now, later := 0.0, (1-rate)*chance[k]+rate*chance[k+1]
			if n := need[m][k]; n > 0 {
				now = math.Pow(1-rate, float64(n))
			}
			switch {
			case ends == nil:
				chance[k] = max(now, later)
			case m == mostBefore || ends(k, m):
				chance[k] = now
			default:
				chance[k] = later
			}
		}
	}
	return chance[0]
}

// Whatever the true failure rate, a bug that keeps it is certified in less than 1 case of 1,000. If the baseline ends
// at the worst possible moment, that is less than 2.
func TestEnoughBoundsFalseCertificates(t *testing.T) {
	testlevel.Costly(t)
	need := &needs{}
	for m := range need {
		for k := range m + 1 {
			need[m][k] = certify.Enough(faults.Near{Broken: k, Of: m, Distinct: true})
		}
	}
	for _, c := range []struct {
		after string
		ends  baseline
		bound float64
	}{
		{"100 runs", func(_, _ int) bool { return false }, 0.001},
		{"5 runs", func(_, m int) bool { return m == 5 }, 0.001},
		{"10 failures", func(k, _ int) bool { return k == 10 }, 0.001},
		{"20 failures", func(k, _ int) bool { return k == 20 }, 0.001},
		{"a budget, if failures cost more", func(k, m int) bool { return 10*k+(m-k) >= 50 }, 0.001},
		{"a budget, if passes cost more", func(k, m int) bool { return k+10*(m-k) >= 50 }, 0.001},
		{"any rule", nil, 0.002},
	} {
		worst := 0.0
		for rate := 0.0001; rate < 1; rate *= 1.05 {
			worst = max(worst, need.falseCertificate(rate, c.ends))
		}
		if worst >= c.bound || worst == 0 {
			t.Errorf("a baseline that ends after %s: the chance of a false certificate is %.5f, want less than %v", c.after, worst, c.bound)
		}
	}
	for _, c := range []struct{ k, m, want int }{{0, 100, 0}, {1, 100, 0}, {2, 100, 0}, {3, 100, 891}, {100, 100, 20}, {3, 5, 36}} {
		if got := need[c.m][c.k]; got != c.want {
			t.Errorf("%d of %d failed: %d runs are enough, want %d", c.k, c.m, got, c.want)
		}
	}
}
