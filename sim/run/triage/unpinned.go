package triage

import (
	"reflect"

	"distsim/faults/shrink"
	"distsim/internal/cause"
	"distsim/internal/semantics"
	"distsim/sim/run"
	"distsim/sim/run/reduce"
)

// The search for an unpinned plan gets a part of the minimizer's budget, and at most the work of so many failed runs.
const (
	unpinnedShare = 3
	unpinnedRuns  = 1000
)

// unpinned is the failure to keep beside a minimized one; nil if that pins no more than it does.
func unpinned(s reduce.Subject, failed *run.Result, minimized shrink.Found, o Options) *shrink.Found {
	kept := minimized.Unpinned
	if earlier, ok := cause.Unpinned(failed.Plan); ok { // the failed run is pinned itself
		if r, err := s.Run(earlier, run.Options{}); err == nil && cause.First(r, o.Property) != "" {
			failed, kept = r, nil
		}
	}
	if kept == nil {
		kept = withFewFaults(s, failed, min(minimized.Budget/unpinnedShare+1, unpinnedRuns*failed.Work()), o)
	}
	if kept == nil || reflect.DeepEqual(kept.Plan, minimized.Plan) {
		return nil
	}
	return kept
}

// withFewFaults shrinks the faults of a run, and keeps its cause if its plan would record that.
func withFewFaults(s reduce.Subject, failed *run.Result, budget uint64, o Options) *shrink.Found {
	if failed.Plan.Rules().Has(semantics.RecordedCauses) {
		s, failed = cause.Only(s, failed, o.Property, cause.First(failed, o.Property))
	}
	o.Search.Budget, o.Search.Better = budget, nil
	found, err := reduce.Reduce(s, failed, o.Property, o.Search)
	if err != nil {
		return nil
	}
	return &found
}
