package scenarios

import (
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/run"
	"distsim/sim"
)

// What is promised is promised inside the fault model: a run outside it proves nothing,
// so no scenario may come to one by itself.
func TestSweepPlansAreInsideTheModel(t *testing.T) {
	from, to := sweep.Few(t, 30, 5000, 100)
	for _, s := range All() {
		t.Run(s.Name, func(t *testing.T) {
			system, _, err := s.System(nil)
			if err != nil {
				t.Fatal(err)
			}
			w := sim.New(system.World)
			defer w.Close()
			system.Build(&run.Setup{World: w})
			for seed := from; seed <= to; seed++ {
				if err := system.Model.Check(system.Draw(w, uint64(seed))); err != nil {
					t.Fatalf("seed %d: %v", seed, err)
				}
			}
		})
	}
}
