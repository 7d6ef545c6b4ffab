package cli

import (
	"testing"

	"distsim/internal/explain/counterfactual"
	"distsim/internal/run"
	"distsim/sim"
)

// Shrinking has not removed a fault that the run never reaches.
func TestOriginCountsIdleFaultsOnBothSides(t *testing.T) {
	for idle, want := range map[int]string{1: "Seed 0, shrunk from 8 faults to 7.", 2: "Seed 0, for which shrinking found nothing smaller."} {
		why := &counterfactual.Explanation{Size: counterfactual.Size{Faults: 6}, IdleFaults: idle}
		x := explained{Explanation: why, Before: counterfactual.Size{Faults: 8}, run: &run.Result{Trace: &sim.Trace{}}}
		if got := x.origin(); got != want {
			t.Errorf("with %d idle faults: got %q, want %q", idle, got, want)
		}
	}
}
