package lock

import (
	"testing"

	"distsim/internal/hunt/engine"
)

// A trial outside the fault model proves nothing against what the scenario promises.
func TestLeaseTrialsAreWithinTheModel(t *testing.T) {
	s := lockScenario()
	for _, params := range [][]engine.Value{
		{}, {{Name: "ttl", Text: "100ms"}}, {{Name: "ttl", Text: "1m"}}, {{Name: "bound", Text: "1000"}}, {{Name: "bound", Text: "400000"}}, {{Name: "clients", Text: "1"}}, {{Name: "clients", Text: "99"}},
	} {
		v, err := s.Resolve(params)
		if err != nil {
			t.Fatal(err)
		}
		scripted := 0
		for seed := uint64(1); seed <= 40; seed++ {
			plan := leaseTrials(v, seed)
			if err := lockModel(v).Check(plan); err != nil {
				t.Errorf("%v, seed %d: %v", params, seed, err)
			}
			if plan != nil {
				scripted++
			}
		}
		if scripted != 28 {
			t.Errorf("%v: %d of 40 seeds are trials, want 28", params, scripted)
		}
	}
}
