package faults_test

import (
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// Where that is promised, a server that fails for good may still reach a part of the core, which is
// whole itself.
func TestPartialCuts(t *testing.T) {
	for _, promised := range []bool{false, true} {
		partly := 0
		for seed := range uint64(60) {
			w := sim.New(sim.Config{Seed: seed})
			for range 5 {
				w.AddServer(func() sim.Node { return mute{} })
			}
			in, err := faults.Install(w, nil)
			if err != nil {
				t.Fatal(err)
			}
			p := in.RunCore(faults.Core{Groups: faults.AnyOf(3), Bound: time.Second,
				Probe:   func(w *sim.World) sim.NodeID { return w.AddClient(func() sim.Node { return mute{} }) },
				Partial: func(*sim.World) bool { return promised }}, nil)
			for _, id := range w.Servers() {
				reached := 0
				for _, other := range p.Core {
					if other != id && w.Up(id) && !w.Paused(id) && w.Reachable(id, other) && w.Reachable(other, id) {
						reached++
					}
				}
				switch member := slices.Contains(p.Core, id); {
				case member && reached != 2:
					t.Errorf("seed %d: %v of the core %v reaches %d of the others", seed, id, p.Core, reached)
				case !member && reached == 3:
					t.Errorf("seed %d: %v should fail, and reaches all of the core %v", seed, id, p.Core)
				case !member && reached > 0:
					partly++
				}
			}
			w.Close()
		}
		if partly > 5 != promised {
			t.Errorf("partial cuts are promised: %t, and there were %d", promised, partly)
		}
	}
}
