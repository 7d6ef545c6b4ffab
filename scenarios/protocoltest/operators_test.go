package protocoltest_test

import (
	"testing"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/simtest"
)

func withSingleChanges() protocoltest.Raft {
	r := myRaft
	r.Sizes = nil
	r.ChangeVoter = func(p *sim.Proc, to, server sim.NodeID, add bool) bool {
		reply, ok := sim.Call[response](p, to, changeVoter{server, add}, electionTimeout)
		return ok && reply.OK
	}
	r.VotersAt = func(server sim.Node, index uint64) (voters, outgoing []sim.NodeID) {
		return server.(*raftServer).configAt(index)
	}
	r.State = func(server sim.Node) protocoltest.RaftState {
		s, state := server.(*raftServer), myRaft.State(server)
		state.Voters, state.Outgoing = s.voters, s.outgoing
		return state
	}
	return r
}

func withJointChanges() protocoltest.Raft {
	r := withSingleChanges()
	r.ChangeVoter = nil
	r.SetVoters = func(p *sim.Proc, to sim.NodeID, voters []sim.NodeID) bool {
		reply, ok := sim.Call[response](p, to, setVoters{voters}, electionTimeout)
		return ok && reply.OK
	}
	return r
}

func withTransfers(r protocoltest.Raft) protocoltest.Raft {
	r.TransferLeadership = func(p *sim.Proc, to, target sim.NodeID) bool {
		reply, ok := sim.Call[response](p, to, transfer{target}, electionTimeout)
		return ok && reply.OK
	}
	return r
}

func withAllOperators() protocoltest.Raft {
	r := withTransfers(withJointChanges())
	r.ChangeVoter = withSingleChanges().ChangeVoter
	return r
}

func TestRaftWithOperators(t *testing.T) {
	r := withAllOperators()
	state := r.State
	r.State = func(server sim.Node) protocoltest.RaftState {
		s := state(server)
		if server.(*raftServer).env.ID() == sim.Server(1) && !s.Leader { // it seems to install snapshots
			s.SnapshotIndex = s.CommitIndex
		}
		return s
	}
	fewPass(t, r.Config(), r.Build)
}

// fewPass runs too few seeds to demand coverage.
func fewPass(t *testing.T, cfg simtest.Config, build func(*sim.World)) {
	t.Helper()
	cfg.Seeds, cfg.Demand = testlevel.Size(5, 20), nil
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { build(w) })
}

func TestOperatorsMustHaveAnEffect(t *testing.T) {
	for bug, want := range map[string]bool{"": true, "ignores operators": false} {
		r := withAllOperators()
		r.Server = func() sim.Node { return &raftServer{bug: bug} }
		cfg := r.Config()
		cfg.Faults = faults.Model{}
		reached := simtest.Try(cfg, 1, r.Build).World.Reached()
		for _, demand := range [2]simtest.Demand(cfg.Demand) {
			if got := reached[demand.Mark] > 0; got != want {
				t.Errorf("bug %q reaches %q: got %t, want %t", bug, demand.Mark, got, want)
			}
		}
	}
}

func TestOperatorMutants(t *testing.T) {
	testlevel.Costly(t)
	single, joint := withSingleChanges(), withJointChanges()
	for _, c := range []struct {
		mutant
		raft protocoltest.Raft
	}{
		{mutant{"concurrent changes", "quorums-overlap"}, single},
		{mutant{"keeps truncated voters", "members-in-force"}, single},
		{mutant{"counts all servers", "durable-term-and-vote"}, single},
		{mutant{"no joint phase", "quorums-overlap"}, joint},
		{mutant{"ignores outgoing voters", "commit-on-disk"}, joint},
	} {
		c.raft.Server = func() sim.Node { return &raftServer{bug: c.bug} }
		c.detect(t, c.raft.Config(), c.raft.Build)
	}
}

func TestLostTransferMustTimeOut(t *testing.T) {
	testlevel.Costly(t)
	r := withTransfers(myRaft)
	cfg := r.Config()
	cfg.Faults = faults.Model{}
	cfg.Script = []faults.Entry{{Fault: faults.Filter{Type: "protocoltest_test.timeoutNow"}}}
	cfg.Live.Servers = 3
	fewPass(t, cfg, r.Build)
	m := mutant{"transfer never times out", "progress"}
	r.Server = func() sim.Node { return &raftServer{bug: m.bug} }
	m.detect(t, cfg, r.Build)
}

func TestTransferEndsALease(t *testing.T) {
	testlevel.Costly(t)
	r := withTransfers(withLocalReads())
	r.Server = func() sim.Node { return &raftServer{lease: electionTimeout / 4} }
	fewPass(t, r.Config(), r.Build)
	m := mutant{"lease outlasts transfer", "lease-is-exclusive"}
	r.Server = func() sim.Node { return &raftServer{lease: electionTimeout / 4, bug: m.bug} }
	m.detect(t, r.Config(), r.Build)
}

func TestIncompleteVotersFail(t *testing.T) {
	r := withSingleChanges()
	r.State = myRaft.State
	wantComplaint(t, r, "it must set Voters")
	r.Servers = 3
	wantComplaint(t, r, "between 4 and 12")
	r.ChangeVoter = nil
	wantComplaint(t, r, "VotersAt needs ChangeVoter")
}
