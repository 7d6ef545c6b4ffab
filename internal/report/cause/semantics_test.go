package cause

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/run"
	"distsim/sim"
)

func TestEveryPlanRecordsItsCauses(t *testing.T) {
	system := run.System{Chaos: time.Second, Build: func(s *run.Setup) {
		s.World.AddClient(sim.Go(func(*sim.Proc) { panic("out of luck") }))
	}}
	semanticstest.Always(t, 1, func(version int) int {
		r, err := system.Run(faults.Plan{Version: faults.Version, Semantics: version, Seed: 1}, run.Options{})
		if err != nil {
			t.Fatal(err)
		}
		return len(Recorded(r).Expect.Causes)
	})
}
