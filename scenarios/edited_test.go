package scenarios

import (
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/plan/near"
)

// editsEach is how many plans are made of one run.
const editsEach = 6

// Plans that people edit never accuse correct code: what is declared to hold does hold in every run
// inside the fault model.
func TestSweepEditedPlans(t *testing.T) {
	for _, s := range withoutLarge(t) {
		t.Run(s.Name, func(t *testing.T) {
			if !sweep.On() && !slices.Contains([]string{"raft", "lock-fencing", "twopc-backup"}, s.Name) {
				t.Skip("takes long: set DISTSIM_LEVEL=gate, as .ci/run does")
			}
			t.Parallel()
			from, to := sweep.Few(t, testlevel.Size(1, 3), 290, 2)
			inside, more := 0, []faults.Entry(nil)
			for seed := uint64(from); seed <= uint64(to); seed++ {
				src := editable(t, s, seed)
				src.More, more = more, src.Plan.Faults
				if tryEdit(t, s, src.Plan) { // not edited: what a run records
					inside++
				}
				for n := range uint64(editsEach) {
					if tryEdit(t, s, src.Edit(seed*editsEach+n)) {
						inside++
					}
				}
			}
			if inside == 0 {
				t.Error("no plan was inside the model")
			}
			t.Logf("%s: %d plans inside the model", s.Name, inside)
		})
	}
}

// editable is a run whose plan can be edited. Of every other one the operations are listed.
func editable(t *testing.T, s *Scenario, seed uint64) *near.Source {
	t.Helper()
	listed := seed%2 == 0 && (s.Operations == nil || len(s.Operations) > 0)
	run := scenariotest.MustRun(t, s, scenariotest.Seeded(seed), Options{Records: true})
	if listed {
		run.Plan = listOperations(t, s, scenariotest.Seeded(seed)).Plan
	}
	values, err := s.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	return &near.Source{Plan: run.Plan, Sent: near.Messages(run.Result.Trace),
		Chaos: max(time.Second, s.Declare(values).Chaos), Delay: 50 * time.Millisecond}
}

// tryEdit runs a plan, and reports whether it is inside the model.
func tryEdit(t *testing.T, s *Scenario, plan faults.Plan) (inside bool) {
	t.Helper()
	r := scenariotest.MustRun(t, s, plan, Options{})
	if r.Result.OutsideModel != nil {
		return false
	}
	if p, bad := r.Report.Violated(); bad && p.Undeclared() {
		t.Errorf("seed %d: %s: %s\nfaults: %v\noverrides: %v", plan.Seed, p.Name, p.Detail, plan.Faults, plan.Overrides)
	}
	return true
}
