package simtest

import (
	"slices"
	"testing"

	"distsim/internal/plan/schedule"
)

// If nobody has chosen the seeds of a test of guests, each is followed by a few short runs. Those have seeds of their own,
// so the numbered ones keep their runs, and take at most about half as long again to reach.

// tryWithShortRuns is try for a seed that runs alone. A seed that the test skips gets no further run, so it is counted once.
func (r *runner) tryWithShortRuns(t *testing.T, a attempt) {
	t.Helper()
	job, seed, skipped := a.job, a.plan.Seed, r.seen.skipped
	r.try(t, a)
	if r.mix == nil {
		r.mix = r.chooseMix()
	}
	job.Extra = true
	for _, short := range r.mix.Companions(seed) {
		if t.Failed() || r.hunt.Stopped() || r.seen.skipped > skipped {
			return
		}
		r.shortRuns++
		r.try(t, attempt{job: job, plan: seedPlan(short)})
	}
}

// chooseMix is called once the first seed has measured the test.
func (r *runner) chooseMix() *schedule.Test {
	c := r.cfg
	if !c.hasDefaultBudget || r.order.chosen || r.deciding || c.measured == nil || !c.allowsShortRuns(c.measured.control) {
		return &schedule.Test{}
	}
	return &schedule.Test{ShortRuns: c.measured.control.Cost.ShortRuns()}
}

// companionAfter returns the numbered seed that a run belongs to, and the short run that follows it; 0: none does.
func (r *runner) companionAfter(seed uint64) (numbered, next uint64) {
	if r.mix == nil {
		return seed, 0
	}
	numbered = r.mix.Accompanied(seed)
	all := r.mix.Companions(numbered)
	if i := slices.Index(all, seed) + 1; i < len(all) {
		return numbered, all[i]
	}
	return numbered, 0
}
