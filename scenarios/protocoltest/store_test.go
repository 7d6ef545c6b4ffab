package protocoltest_test

import (
	"slices"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/dev/testlevel"
	"distsim/internal/semantics"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/simtest"
)

func chainWith(bug string) protocoltest.Store {
	s := myChain
	s.Server = func() sim.Node { return &chainServer{bug: bug} }
	return s
}

func TestStore(t *testing.T) {
	longer := myChain
	longer.Servers = 4
	passes(t, myChain.Config().WithClientCrashes(), longer.Build)
}

func TestStoreMutants(t *testing.T) {
	testlevel.Costly(t)
	s := chainWith("unsynced snapshot")
	mutant{"unsynced snapshot", "replicas-agree"}.detect(t, s.Config(), s.Build)

	s = chainWith("loses a key between chunks")
	mutant{"loses a key between chunks", "linearizable"}.detect(t, s.Config(), s.Build)
	s.Growth.Off = true
	passes(t, s.Config(), s.Build)

	s.Quorum = 0
	mutant{"needs more than a majority", "progress"}.detect(t, s.Config(), s.Build)
}

func TestStoreNeedsReportsOrNoLog(t *testing.T) {
	s := chainWith("reports nothing")
	wantComplaint(t, s, "no server has called env.Applied")
	s.NoLog = true
	if got := complaint(s); got != "[]" {
		t.Errorf("with NoLog: got %s, want a pass", got)
	}
}

// withoutFaults runs some seeds under a version of the semantics.
func withoutFaults(t *testing.T, a adapter, version int, look func(*simtest.Outcome)) {
	t.Helper()
	for seed := range uint64(8) {
		o, err := simtest.Replay(a.Config(), faults.Plan{Seed: seed, Semantics: version, Faults: []faults.Entry{}}, a.Build)
		if err != nil {
			t.Fatal(err)
		}
		look(o)
	}
}

func TestStateGrowsInSomeSeeds(t *testing.T) {
	s := myChain
	s.Growth.ValueBytes = 1000
	semanticstest.Sides(t, semantics.GrowingStore, [2]int{0, 0}, [2]int{0, 20}, func(version int) [2]int {
		var kilobytes []int
		withoutFaults(t, s, version, func(o *simtest.Outcome) {
			size := 0
			for _, value := range o.World.Node(sim.Server(3)).(*chainServer).state.Data {
				size += len(value)
			}
			kilobytes = append(kilobytes, size/1000)
		})
		return [2]int{slices.Min(kilobytes), slices.Max(kilobytes)}
	})
	cfg := s.Config()
	cfg.Audit = nil
	if got := simtest.Try(cfg, 1, s.Build).Plan; !got.Rules().Has(semantics.GrowingStore) {
		t.Errorf("the plan has the semantics %d, so its replay would not grow", got.Semantics)
	}
}
