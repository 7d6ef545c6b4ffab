package guarantees

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/explain/account"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/simtest"
)

const ms = time.Millisecond

// subjectOf runs plans as a test with a Config does.
func subjectOf(t *testing.T, cfg simtest.Config, build func(*sim.World)) reduce.Subject {
	t.Helper()
	test, err := simtest.ForSimctl(cfg, build, advice.GoTest)
	if err != nil {
		t.Fatal(err)
	}
	return reduce.Subject{Run: test.Run}
}

func mustRun(t *testing.T, s reduce.Subject, plan faults.Plan) *run.Result {
	t.Helper()
	r, err := s.Run(plan, run.Options{})
	if err != nil {
		t.Fatalf("seed %d: %v", plan.Seed, err)
	}
	return r
}

// failures are the first runs that fail, at most n, of the seeds up to a last one under some semantics.
func failures(t *testing.T, s reduce.Subject, version, n int, last uint64) (all []*run.Result) {
	t.Helper()
	for seed := uint64(1); seed <= last && len(all) < n; seed++ {
		if r := mustRun(t, s, faults.Plan{Version: faults.Version, Semantics: version, Seed: seed}); r.Verdict().Broken() {
			all = append(all, r)
		}
	}
	return all
}

func wantPass(t *testing.T, what string, r *run.Result) {
	t.Helper()
	if r.Verdict().Broken() {
		text, _ := planfile.Encode(r.Plan)
		t.Fatalf("%s fails correct code: %v\n%.3000s", what, &r.Findings[0], text)
	}
}

// wantFixesToPass shrinks some failures of a bug, and runs their plans on the corrected code.
func wantFixesToPass(t *testing.T, buggy, correct reduce.Subject, n int, budget uint64) {
	t.Helper()
	all := failures(t, buggy, faults.Semantics, n, 3000)
	if len(all) < n {
		t.Fatalf("only %d seeds show the bug, want %d", len(all), n)
	}
	for _, failed := range all {
		for _, fewestSteps := range []bool{false, true} {
			small, err := reduce.Minimize(buggy, failed, failed.Findings[0].Property, account.CountFaults, reduce.Options{Budget: budget, FewestSteps: fewestSteps})
			if err != nil {
				t.Fatal(err)
			}
			t.Logf("seed %d: %d steps, from %d", failed.Plan.Seed, small.Steps, small.StepsBefore)
			if fewestSteps && small.Runs < 50 {
				t.Errorf("seed %d: the search has made only %d runs, so it is not tested", failed.Plan.Seed, small.Runs)
			}
			wantPass(t, "a shrunk plan", mustRun(t, correct, small.Plan))
			if !reduce.IsPlain(small.Plan) { // its schedule is minimized already
				break
			}
		}
	}
}
