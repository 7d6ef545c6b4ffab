package protocoltest_test

import (
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/simtest"
)

// CheckWith has one Config for all sizes that it draws.
func TestAConfigFitsEverySize(t *testing.T) {
	type kit interface {
		Config() simtest.Config
		Build(*sim.World)
	}
	for _, size := range []int{2, 5} {
		raft, bank := myRaft, myBank
		raft.Servers, bank.Participants = size, size
		usualRaft, usualBank := myRaft, myBank
		usualRaft.Sizes, usualBank.Sizes = nil, nil
		for _, c := range []struct{ usual, sized kit }{{usualRaft, raft}, {usualBank, bank}} {
			for seed := range uint64(3) {
				got, want := simtest.Try(c.usual.Config(), seed, c.sized.Build), simtest.Try(c.sized.Config(), seed, c.sized.Build)
				if len(got.Findings) > 0 || got.Hash() != want.Hash() {
					t.Errorf("%T of %d, seed %d: got %v and the hash %x; want a pass with %x", c.sized, size, seed, got.Findings, got.Hash(), want.Hash())
				}
			}
		}
	}
}

func TestSeedsChooseSizesAndPlansKeepThem(t *testing.T) {
	cfg, seen := myRaft.Config(), map[int]faults.Plan{}
	for seed := uint64(1); seed <= 8; seed++ {
		o := simtest.Try(cfg, seed, myRaft.Build)
		seen[o.World.ServerCount()] = o.Plan
	}
	unlisted, fixed := myRaft, myRaft
	unlisted.Sizes, fixed.Servers = nil, 3
	for _, size := range myRaft.Sizes {
		o, err := simtest.Replay(unlisted.Config(), seen[size], unlisted.Build)
		if err != nil || o.World.ServerCount() != size || len(o.Result.Liveness.Core) != size/2+1 {
			t.Fatalf("the plan of %d servers does not replay with that size and its majority: %v", size, err)
		}
	}
	if _, err := simtest.Replay(fixed.Config(), seen[5], fixed.Build); err == nil || !strings.Contains(err.Error(), "sets the size to 3") {
		t.Errorf("a plan of five servers in a test of three: got %v, want an error", err)
	}
	larger := myRaft
	larger.Sizes = []int{5}
	o, err := simtest.Replay(larger.Config(), faults.Plan{Seed: 2, Faults: []faults.Entry{}}, larger.Build)
	if err != nil || o.World.ServerCount() != 3 {
		t.Errorf("a plan without a size does not get the default of 3: %v", err)
	}
}

func TestEachAdapterRunsItsListedSize(t *testing.T) {
	raft, bank, lock, set, store := myRaft, myBank, myLock, mySet, myChain
	raft.Sizes, bank.Sizes, lock.Sizes, set.Sizes, store.Sizes = []int{4}, []int{3}, []int{4}, []int{4}, []int{4}
	for _, a := range []adapter{raft, bank, lock, set, store} {
		if got := simtest.Try(a.Config(), 1, a.Build).World.ServerCount(); got != 4 {
			t.Errorf("%T runs %d servers, want 4", a, got)
		}
	}
	one := faults.Plan{Seed: 1, Params: []faults.Param{{Name: "servers", Value: "1"}}}
	if _, err := simtest.Replay(raft.Config(), one, raft.Build); err == nil || !strings.Contains(err.Error(), "from 2 to") {
		t.Errorf("a plan with one Raft server: got %v, want an error with the least size", err)
	}
}

func TestLiveServersOfRaftCanBeChanged(t *testing.T) {
	for _, copied := range []bool{false, true} {
		cfg := myRaft.Config()
		if copied {
			cfg.Live = new(*cfg.Live)
		}
		cfg.Live.Servers = 3
		if core := simtest.Try(cfg, 1, myRaft.Build).Result.Liveness.Core; len(core) != 3 {
			t.Errorf("in a copy: %t; %v stay healthy, want all three", copied, core)
		}
	}
}

func TestTheLivenessCheckKeepsToTheFaultModel(t *testing.T) {
	cfg := myRaft.Config().Without("crash")
	semanticstest.Sides(t, semantics.LivenessWithinModel, true, false, func(version int) (restarted bool) {
		for seed := range uint64(8) {
			o, err := simtest.Replay(cfg, faults.Plan{Seed: seed, Semantics: version, Faults: []faults.Entry{}}, myRaft.Build)
			if err != nil {
				t.Fatal(err)
			}
			restarted = restarted || o.World.Incarnation(o.Result.Liveness.Stopped[0]) > 1
		}
		return restarted
	})
	cfg.Audit = nil
	if got := simtest.Try(cfg, 1, myRaft.Build).Plan; !got.Rules().Has(semantics.LivenessWithinModel) {
		t.Errorf("the plan has the semantics %d, so its replay could crash a server", got.Semantics)
	}
}
