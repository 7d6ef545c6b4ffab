package scenarios

import (
	"slices"
	"testing"
	"time"

	"distsim/internal/dev/scenariotest"
)

// A violation is required only of the scenario's own run, whether a seed or a saved plan gives that.
func TestOnlyTheOwnRunMustFail(t *testing.T) {
	s, _ := Find(All(), "split-brain-quorum")
	declare := s.Declare
	s.Declare = func(v Values) Declaration {
		d := declare(v)
		d.Properties[0].Promise = AlwaysFails
		return d
	}
	own := scenariotest.MustRun(t, s, scenariotest.Seeded(1), Options{})
	saved := scenariotest.MustRun(t, s, own.Plan, Options{})
	plan := own.Plan
	plan.Faults = slices.Clone(plan.Faults)
	plan.Faults[0].For = 100 * time.Millisecond
	edited := scenariotest.MustRun(t, s, plan, Options{})
	got := [...]int{own.Report.Exit(), saved.Report.Exit(), edited.Report.Exit()}
	if want := [...]int{1, 1, 0}; got != want {
		t.Errorf("exit codes of the seed, its plan and the edited plan: got %v, want %v", got, want)
	}
}
