package events

import (
	"testing"

	"distsim/internal/dev/scenariotest"
	"distsim/internal/hunt/engine"
)

// Runs have events in both formats. Otherwise nothing would be upgraded when it is read.
func TestAnUpgradeChangesTheFormat(t *testing.T) {
	for seed := uint64(3); seed <= 9; seed++ {
		run := scenariotest.MustRun(t, esUpgrade(), scenariotest.Seeded(seed), engine.Options{})
		euros, cents := 0, 0
		for i := range run.World.History() {
			if o := &run.World.History()[i]; appendedCents(o) {
				cents++
			} else if appended(o) {
				euros++
			}
		}
		if euros == 0 || cents == 0 {
			t.Errorf("seed %d: %d events in euros, %d in cents", seed, euros, cents)
		}
	}
}
