package engine

import (
	"slices"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/run"
)

// excuseEdits lets a plan pass that has removed the cause of an expected violation: AlwaysFails is about the
// scenario's own faults and operations. In any other run, such a property may hold.
func (s *Scenario) excuseEdits(asked faults.Plan, r *Run) {
	result := r.Result
	if result.OutsideModel != nil || result.Limited || !slices.ContainsFunc(result.Properties, isMissing) || s.isOwnRun(asked, result) {
		return
	}
	for i, p := range result.Properties {
		if isMissing(p) {
			result.Properties[i].Promise = run.Unspecified
		}
	}
	r.Report = reportOf(result)
}

// isMissing reports whether a property holds although every run should violate it.
func isMissing(p run.Property) bool { return p.Promise == run.Always && p.Verdict == checker.Holds }

// isOwnRun reports whether a plan gives a run that its seed and parameters give too, alone or in a hunt.
// A saved plan lists its faults with their targets resolved, so only the runs can be compared.
func (s *Scenario) isOwnRun(asked faults.Plan, r *run.Result) bool {
	switch {
	case asked.Calm || len(asked.Overrides) > 0 || asked.Reseed != nil:
		return false
	case asked.Faults == nil && asked.Workload == nil && asked.Quotas == nil && asked.MaxChaos == 0:
		return true
	}
	own := faults.Plan{Version: asked.Version, Seed: asked.Seed, Params: asked.Params, Date: asked.Date}
	return slices.ContainsFunc([]Options{{}, {Drawn: true}}, func(opt Options) bool {
		again, err := s.resultIn(nil, own, opt)
		return err == nil && again.Hash == r.Hash
	})
}
