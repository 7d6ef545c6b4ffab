//go:build linux

package laws

import (
	"slices"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt"
	"distsim/internal/plan/matrix"
	"distsim/internal/plan/recovery"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// The fault matrix has an end. On a correct service every cell strikes, and passes.
func TestSweepAFullMatrixHasNoCellLeft(t *testing.T) {
	sweep.Only(t)
	s := inGo("pricing", pricing)
	test := s.open(t)
	report := hunted(t, test, 1, int(test.Control(nil).Matrix.Seeds()))
	passes(t, report)
	if m := report.Coverage.Matrix; len(m.With(matrix.Passed)) != len(m.Cells) {
		t.Errorf("got %q", m.Lines())
	}
}

// A bug that one fault causes fails that cell, with a plan that has no other fault. A request that has joined the matrix
// also needs the fault after which it appears.
func TestSweepTheMatrixFindsABugOfOneFault(t *testing.T) {
	sweep.Only(t)
	for _, c := range []struct {
		subject subject
		bug     string
		cell    string
		faults  int
	}{
		{inGo("catalog", catalog), "keeps-mutex", "reset at catalog → jobs:9100 save (in the background)", 1},
		{inGo("pricing", pricing), "loses-count", "lost reply at pricing → tariffs:80 GET /journal/?", 1},
		{inGo("pricing", pricing), "keeps-partial", "cut reply at pricing → tariffs:80 GET /tariff", 1},
		{inGo("pricing", pricing), "runs-out", "reset at pricing → spare:80 GET /tariff", 2},
	} {
		t.Run(c.subject.name+"/"+c.bug, func(t *testing.T) {
			r := firstFailingBatch(t, c.subject.open(t, c.bug))
			failed := r.Coverage.Matrix.With(matrix.Failed)
			if len(failed) != 1 || failed[0].Name() != c.cell || len(r.Plan.Faults) != c.faults {
				t.Errorf("the plan has the faults %v, and these cells have failed: %v", r.Plan.Faults, failed)
			}
		})
	}
}

// failover has two replicas that compete for a lease.
func failover(p guest.Program) (simtest.Config, func(*sim.World)) {
	cfg := simtest.Standard().Protect(sim.Server(1))
	cfg.Probe = p.Node("smoke", "elector")
	return cfg, func(w *sim.World) {
		w.AddNamedServer("elector", p.Node("elector"))
		w.AddNamedServer("east", p.Node("candidate"))
		w.AddNamedServer("west", p.Node("candidate"))
	}
}

// No server calls the replicas, and a lease changes hands only if its holder stays away.
func TestSweepTheMatrixMakesAReplicaTakeOver(t *testing.T) {
	sweep.Only(t)
	s := inGo("failover", failover)
	r := firstFailingBatch(t, s.open(t, "resumes-leading"))
	failed := r.Coverage.Matrix.With(matrix.Failed)
	if len(failed) != 1 || failed[0].Column != matrix.Outage {
		t.Errorf("these cells have failed: %v; want the outage of a replica", failed)
	}
	correct := s.open(t)
	passes(t, hunted(t, correct, 1, int(correct.Control(nil).Matrix.Seeds())))
}

func firstFailingBatch(t *testing.T, test hunt.Test) *run.Result {
	t.Helper()
	for seed := range int(test.Control(nil).Matrix.Seeds()) {
		if r := mustRun(t, test, seeded(seed+1)); len(r.Findings) > 0 {
			return r
		}
	}
	t.Fatal("no cell has failed")
	return nil
}

// A client that sleeps through the release of a lock gets a warning, and one that is only delayed by faults does not.
func TestSweepOnlyAMissedWakeupIsWarnedOf(t *testing.T) {
	sweep.Only(t)
	s := inGo("queued", queued)
	warns := func(test hunt.Test, seed int) bool {
		ofWait := func(x run.Damage) bool { return x.Cause == recovery.LockWait }
		return slices.ContainsFunc(mustRun(t, test, seeded(seed)).Coverage.Damage, ofWait)
	}
	correct, buggy := s.open(t), s.open(t, "oversleeps")
	for seed := 1; seed <= testlevel.Pick(t, 6, 6, 200); seed++ {
		if warns(correct, seed) {
			t.Errorf("in seed %d the correct mode has the warning", seed)
		}
	}
	for seed := 1; !warns(buggy, seed); seed++ {
		if seed == findsWithin {
			t.Fatalf("no seed up to %d has the warning", seed)
		}
	}
}
