package protocoltest_test

import (
	"testing"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/semantics"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/simtest"
)

// trustingServer takes a reply from an earlier term for one of its current term.
type trustingServer struct{ raftServer }

func (s *trustingServer) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if reply, ok := m.(appended); ok {
		reply.Term = max(reply.Term, s.term)
		m = reply
	}
	s.raftServer.Step(env, from, m)
}

func trustingRaft() protocoltest.Raft {
	r := myRaft
	r.Server = func() sim.Node { return &trustingServer{} }
	r.State = func(server sim.Node) protocoltest.RaftState {
		return myRaft.State(&server.(*trustingServer).raftServer)
	}
	return r
}

func TestAReplyOutlastsTwoChangesOfLeader(t *testing.T) {
	r := trustingRaft()
	for _, c := range []struct {
		name    string
		cfg     simtest.Config
		seed    uint64
		servers int
	}{
		{"three servers", r.Config(), 606, 3},
		{"four servers", r.Config(), 2169, 4},
		{"five servers", r.Config(), 1483, 5},
		{"no duplicates", r.Config().Without("duplicate"), 1737, 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := simtest.Try(c.cfg, c.seed, r.Build)
			if !o.Failed() || o.Findings[0].Property != "commit-on-disk" || o.World.ServerCount() != c.servers {
				t.Fatalf("got %v with %d servers, want a violation of commit-on-disk with %d", o, o.World.ServerCount(), c.servers)
			}
			if err := o.Result.OutsideModel; err != nil {
				t.Errorf("the plan is outside the fault model: %v", err)
			}
			if control, err := simtest.Replay(c.cfg, o.Plan, myRaft.Build); err != nil || control.Failed() {
				t.Errorf("without the bug: got %v and error %v, want a pass", control, err)
			}
		})
	}
}

func TestNoLeaderReturnsInAnOlderPlan(t *testing.T) {
	r := trustingRaft()
	semanticstest.Sides(t, semantics.ReturningLeaders, false, true, func(version int) (failed bool) {
		o, err := simtest.Replay(r.Config(), faults.Plan{Seed: 606, Semantics: version}, r.Build)
		if err != nil {
			t.Fatal(err)
		}
		return o.Failed()
	})
}

// Each schedule of the seed has a world of its own.
func TestRuleRandomSchedules(t *testing.T) {
	const seed = 606
	semanticstest.Sides(t, semantics.RandomSchedules, false, true, func(version int) bool {
		worlds := 0
		_, err := simtest.Replay(myRaft.Config(), faults.Plan{Seed: seed, Semantics: version}, func(w *sim.World) {
			if w.Seed() == seed {
				worlds++
			}
			myRaft.Build(w)
		})
		if err != nil {
			t.Fatal(err)
		}
		return worlds > 1
	})
}
