package simtest

import (
	"testing"

	"distsim/internal/hunt"
	"distsim/sim"
)

// What a saved plan has shown does not count for the seeds after it.
func TestSweepCountsItsOwnViolations(t *testing.T) {
	r := newRunner(t, calm(), func(_ testing.TB, w *sim.World) { serve(durable)(t, w) })
	r.hunt = hunt.Begin(hunt.Settings{})
	r.try(t, attempt{job: hunt.Job{Kind: hunt.Saved}, plan: seedPlan(1)})
	r.try(t, attempt{job: hunt.Job{Kind: hunt.Seeds}, plan: seedPlan(1)})
	if runs := r.seen.Coverage.Runs; runs != 1 {
		t.Errorf("a saved plan and a seed count as %d runs, want 1", runs)
	}
}

// begunSearch is a search whose plans the test runs by itself, without the driver and without limits.
func begunSearch(t testing.TB, cfg Config, build func(w *sim.World)) *search {
	t.Helper()
	h := newSearch(t, cfg, build)
	h.hunt = hunt.Begin(hunt.Settings{})
	return h
}
