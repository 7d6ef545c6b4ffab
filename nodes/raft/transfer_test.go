package raft_test

import (
	"testing"

	"distsim/nodes/raft"
	"distsim/sim"
)

// One test per claim of leadership transfer, Ongaro's dissertation §3.10.

func TestTransferWaitsForTheSuccessorsLog(t *testing.T) {
	b := leads(t, 3)
	b.n1.Propose([]byte("x"))
	if !b.n1.TransferTo(sim.Server(2)) || b.n1.TransferTo(sim.Server(3)) {
		t.Fatal("want one transfer, and no second beside it")
	}
	if _, ok := b.n1.Propose([]byte("y")); ok {
		t.Error("n1 takes commands that its successor may never get")
	}
	b.says(3, &raft.AppendReply{Term: 1, Accepted: true, Match: 2})
	if len(heard[*raft.TimeoutNow](b, 2))+len(heard[*raft.TimeoutNow](b, 3)) > 0 {
		t.Error("n2 is to take over before it has the whole log")
	}
	b.says(2, &raft.AppendReply{Term: 1, Accepted: true, Match: 2})
	if m := answer[*raft.TimeoutNow](b, 2); m.Term != 1 {
		t.Errorf("n2 is to take over from term %d", m.Term)
	}
	b.says(2, &raft.VoteRequest{Term: 2, LastIndex: 2, LastTerm: 1, Transfer: true})
	b.want("role", "follower", "term", "2", "vote", "n2")
}

func TestLeaderGoesOnIfItsSuccessorDoesNot(t *testing.T) {
	b := leads(t, 3)
	b.n1.TransferTo(sim.Server(2))
	b.want("transferTo", "n2")
	b.run(patience + 1)
	b.want("transferTo", "-")
	if _, ok := b.n1.Propose([]byte("x")); !ok || !b.n1.TransferTo(sim.Server(3)) {
		t.Errorf("n1 takes a command: %v, after an election timeout", ok)
	}
}

func TestOnlyALeaderHandsOver(t *testing.T) {
	b := newBench(t, 3)
	if b.n1.TransferTo(sim.Server(2)) {
		t.Error("a follower hands over")
	}
	b.elect()
	if b.n1.TransferTo(sim.Server(1)) || b.n1.TransferTo(sim.Server(4)) {
		t.Error("a leader hands over to itself, or to a stranger")
	}
}

// The successor campaigns at once, also with PreVote, and voters listen although they hear the leader.
func TestSuccessorCampaignsAtOnce(t *testing.T) {
	b := newBenchOf(t, 3, raft.Config{PreVote: true, CheckQuorum: true})
	b.says(2, &raft.Append{Term: 1})
	b.says(2, &raft.TimeoutNow{Term: 1})
	b.want("role", "candidate", "term", "2")
	if m := answer[*raft.VoteRequest](b, 3); !m.Transfer {
		t.Error("the request does not say that the leader wants it")
	}
	b.says(2, &raft.Append{Term: 2})
	b.forget()
	b.says(3, &raft.VoteRequest{Term: 3, Transfer: false})
	b.want("term", "2")
	b.says(3, &raft.VoteRequest{Term: 3, Transfer: true})
	b.want("term", "3", "vote", "n3")
	b.says(2, &raft.TimeoutNow{Term: 2})
	b.want("role", "follower", "term", "3")
}
