//go:build linux && (amd64 || arm64)

package withguests

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/sim"
	"distsim/sim/simtest"
)

func TestGuestsAreInRegions(t *testing.T) {
	testlevel.Costly(t)
	const between = 40 * time.Millisecond
	cfg := paymentsConfig()
	cfg.Regions = simtest.Regions{Nodes: map[string][]sim.NodeID{"east": {sim.Server(1), sim.Client(1)}, "west": {sim.Client(2)}}, Between: sim.Fixed(between)}
	cut := midway(faults.Isolate{Target: faults.InRegion("east"), Clients: true})
	o, err := simtest.Replay(cfg, faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{cut}}, payments(""))
	if err != nil {
		t.Fatal(err)
	}
	var shortest, longest [3]time.Duration
	for _, op := range o.World.History() {
		took, c := op.ReturnedAt-op.InvokedAt, op.ID.Client
		longest[c] = max(longest[c], took)
		if shortest[c] == 0 || took < shortest[c] {
			shortest[c] = took
		}
	}
	if longest[1] >= between || shortest[2] < 2*between || shortest[2] > 3*between || longest[2] < cut.For/2 {
		t.Errorf("c1 took up to %v, and c2 from %v to %v; want only c2 to be far away, and cut off", longest[1], shortest[2], longest[2])
	}
}
