package scenarios

import (
	"testing"

	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/testlevel"
)

// Every scenario turns out as declared over a few seeds, and in a sweep over many.
func TestSweep(t *testing.T) {
	for _, s := range All() {
		t.Run(s.Name, func(t *testing.T) {
			r := scenariotest.Hunt(t, testlevel.Size(1, 8), 2000, 10, s)
			for _, f := range r.Failures {
				t.Errorf("seed %d: %s: %s", f.Seed, f.Property, f.Detail)
			}
			// One seed need not reach every probe, or a violation that only some seeds have.
			if testlevel.Quick() && r.Missing == 0 && r.Undecided == 0 && len(r.Stuck) == 0 {
				return
			}
			if r.Exit() != 0 {
				t.Errorf("exit %d over seeds %s: %d with declared violations, %d without the one declared always, %d undecided",
					r.Exit(), r.Covered, r.Declared, r.Missing, r.Undecided)
			}
			t.Logf("%s: seeds %s, %d violated as declared, %d events", s.Name, r.Covered, r.Declared, r.Events)
		})
	}
}
