//go:build linux

package laws

import (
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/dev/sweep"
	"distsim/internal/doubt"
	"distsim/internal/evidence"
	"distsim/internal/hunt"
	"distsim/internal/plan/matrix"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/simtest"
)

func moving() *subject {
	return &subject{name: "moving", audience: advice.Compose, define: projectIn("moving")}
}

// runCell runs the seed of a cell, and requires its result.
func runCell(t *testing.T, test hunt.Test, name string, want matrix.Result) *run.Result {
	t.Helper()
	cells := test.Control(nil).Matrix.Report().Cells
	i := slices.IndexFunc(cells, func(e matrix.Entry) bool { return e.Name() == name })
	if i < 0 {
		t.Fatalf("the matrix lacks the cell %s", name)
	}
	r, err := test.Run(seeded(int(cells[i].Seed)), run.Options{Cells: matrix.Control{GoesOn: true}})
	must(t, err)
	if got := r.Coverage.Matrix.Cells[i].Result; got != want || r.Verdict().Broken() != (want == matrix.Failed) {
		t.Fatalf("%s: got %s with the causes %q, want %s", name, got, causesOf(r), want)
	}
	return r
}

// A bug that needs only the restart is a failure, and its plan has no new address.
func TestSweepAStaleAddressIsADoubtWithAPlan(t *testing.T) {
	sweep.Only(t)
	test := moving().open(t, "resolves-once", "stays-drained")
	r := runCell(t, test, "new address of prices", matrix.Failed)
	if len(r.Plan.Faults) != 1 || r.Plan.Faults[0].Fault.Kind() != "terminate" || len(r.Further) > 0 {
		t.Errorf("got the faults %v and %d further failures, want only terminate", r.Plan.Faults, len(r.Further))
	}
	damage := r.Coverage.Damage
	if len(damage) != 1 || len(r.Coverage.Matrix.With(matrix.Warned)) != 1 || !strings.Contains(damage[0].Text, "front still calls the old one") {
		t.Fatalf("got the damage %v", damage)
	}
	if got := r.Coverage.Raised(); !got.Has(doubt.StaleAddress) {
		t.Errorf("got the doubts %v", got)
	}
	if plan := *damage[0].Plan; len(plan.Faults) != 1 || !mustRun(t, test, plan).Verdict().Broken() {
		t.Errorf("the plan has the faults %v; want one, and a failure", plan.Faults)
	}
}

func TestSweepAHangAfterAMoveIsADoubt(t *testing.T) {
	sweep.Only(t)
	impatient := setting{apply: func(c simtest.Config) simtest.Config {
		c.Hang = time.Second
		return c
	}}
	r := runCell(t, moving().openWith(t, impatient, "spins-after-move"), "new address of stock", matrix.Warned)
	if damage := r.Coverage.Damage; len(damage) != 1 || !strings.Contains(damage[0].Text, "is in a busy loop") {
		t.Errorf("got the damage %v", damage)
	}
}

// observed is the correct service, with a function that is called after each step.
func observed(t *testing.T, observe func(*sim.World, sim.NodeID)) hunt.Test {
	t.Helper()
	cfg, build := moving().config(t)
	cfg.Hang = 2 * time.Second
	test, err := simtest.ForSimctl(cfg, func(w *sim.World) {
		build(w)
		w.AddInvariant(sim.Observe(observe))
	}, advice.Compose)
	must(t, err)
	return test
}

func isMovedStock(w *sim.World, id sim.NodeID) bool {
	m := w.Internals().Guest(uint32(id))
	return m != nil && m.Service == "stock" && m.Moves > 0
}

func TestSweepAStepThatNeverEndsAfterAMoveIsADoubt(t *testing.T) {
	sweep.Only(t)
	test := observed(t, func(w *sim.World, id sim.NodeID) {
		if isMovedStock(w, id) {
			<-t.Context().Done()
		}
	})
	r := runCell(t, test, "new address of stock", matrix.Warned)
	if damage := r.Coverage.Damage; len(damage) != 1 || !strings.Contains(damage[0].Text, "no progress") {
		t.Errorf("got the damage %v", damage)
	}
}

func TestSweepNothingMovesAfterAFailureThatNeedsNoCell(t *testing.T) {
	sweep.Only(t)
	fails := false
	test := observed(t, func(w *sim.World, _ sim.NodeID) {
		if fails {
			w.Report(sim.Violation{Property: "always"})
		}
	})
	cells := test.Control(nil).Matrix.Report().Cells
	move := cells[slices.IndexFunc(cells, func(e matrix.Entry) bool { return e.Column == matrix.NewAddress })]
	fails = true
	r, err := test.Run(seeded(int(move.Seed)), run.Options{Cells: matrix.Control{GoesOn: true}})
	must(t, err)
	moves := func(a evidence.Attempt) bool { return strings.Contains(a.Reason, "new addresses") }
	if !r.Verdict().Broken() || slices.ContainsFunc(r.Coverage.Attempts, moves) {
		t.Errorf("got the causes %q and the attempts %v", causesOf(r), r.Coverage.Attempts)
	}
}

func TestSweepACallerThatFindsTheNewAddressIsNoLongerStale(t *testing.T) {
	sweep.Only(t)
	var counts []int
	test := observed(t, func(w *sim.World, _ sim.NodeID) {
		for _, id := range w.Servers() {
			if isMovedStock(w, id) {
				counts = append(counts, len(w.Internals().Guest(uint32(id)).StaleCallers))
			}
		}
	})
	runCell(t, test, "new address of stock", matrix.Passed)
	if !slices.Contains(counts, 1) || counts[len(counts)-1] != 0 {
		t.Errorf("the numbers of stale callers are %v; want one, and then none", slices.Compact(counts))
	}
}

func TestSweepAStaleAddressFailsATestThatListsRecreate(t *testing.T) {
	sweep.Only(t)
	listed := setting{apply: func(c simtest.Config) simtest.Config {
		c.Faults.Kinds = []faults.Kind{"recreate"}
		return c
	}}
	runCell(t, moving().openWith(t, listed, "resolves-once"), "recreate of stock", matrix.Failed)
}

// Nor does the progress of its baseline show the failures that distsim causes in order to measure it.
func TestSweepAnAddressThatExpiresIsNoDoubt(t *testing.T) {
	sweep.Only(t)
	test := moving().open(t)
	var last string
	test.Control(func(progress string) { last = progress })
	if !strings.Contains(last, "simulated") || strings.Contains(last, "has failed") {
		t.Errorf("the progress ends with %q", last)
	}
	if damage := runCell(t, test, "new address of stock", matrix.Passed).Coverage.Damage; len(damage) > 0 {
		t.Errorf("got the damage %v", damage)
	}
}
