package scenarios_test

import (
	"testing"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/scenarios"
)

// Collecting what the player draws changes no run, and no Display method panics.
func TestDisplayChangesNoRun(t *testing.T) {
	testlevel.Costly(t)
	for _, s := range scenarios.All() {
		plan := faults.Plan{Version: faults.Version, Seed: 1}
		plain, err := s.Run(plan, scenarios.Options{})
		if err != nil {
			t.Fatal(err)
		}
		drawn, err := s.Run(plan, scenarios.Options{Display: true})
		if err != nil {
			t.Fatal(err)
		}
		if a, b := plain.Result, drawn.Result; a.Hash != b.Hash || a.Displayed != nil || len(b.Displayed) == 0 {
			t.Errorf("%s: hash %x with %d changes to draw, and with Display %x with %d", s.Name, a.Hash, len(a.Displayed), b.Hash, len(b.Displayed))
		}
		for _, items := range drawn.Result.Displayed {
			for _, x := range items {
				if x.Name == "Display panicked" {
					t.Errorf("%s: %s", s.Name, x.Text)
				}
			}
		}
	}
}
