package raft_test

import (
	"testing"
	"time"

	"distsim/nodes/raft"
	"distsim/sim"
)

// One test per claim of lease reads, Ongaro's dissertation §6.4.1.

var leased = raft.Config{PreVote: true, CheckQuorum: true, Lease: true, DriftPPM: 100_000}

// holdsLease makes n1 a leader of three that n2 has just answered.
func holdsLease(t *testing.T) *bench {
	b := newBenchOf(t, 3, leased)
	b.run(patience + 2*diskTime)
	b.says(2, &raft.PreVoteReply{Next: 1, Granted: true})
	b.says(2, &raft.VoteReply{Term: 1, Granted: true})
	m := heard[*raft.Append](b, 2)[0]
	b.says(2, &raft.AppendReply{Term: 1, Accepted: true, Match: 1, Sent: m.Sent})
	b.want("role", "leader", "commit", "1", "lease.held", "true")
	b.forget()
	return b
}

func TestLeaseServesReadsWithoutAMessage(t *testing.T) {
	b := holdsLease(t)
	if !b.n1.Read() || b.owner.readable != 1 || len(heard[*raft.Append](b, 2)) > 0 {
		t.Errorf("%d reads served", b.owner.readable)
	}
	const lease = patience * 9 / 11 // of 100 ms: the leader's clock may run at 0.9, a voter's at 1.1
	b.run(lease - 10*time.Millisecond)
	if b.n1.Read(); b.owner.readable != 2 {
		t.Error("the lease ended early")
	}
	b.run(10 * time.Millisecond)
	if b.n1.Read(); b.owner.readable != 2 {
		t.Error("the lease lasts longer than clocks allow")
	}
	b.want("lease.held", "false")
}

func TestLeaseNeedsCheckQuorum(t *testing.T) {
	defer func() {
		if recover() == nil {
			t.Error("a lease without CheckQuorum is accepted")
		}
	}()
	raft.New(raft.Config{Lease: true}, &tape{}, nil)
}

func TestTransferEndsTheLease(t *testing.T) {
	b := holdsLease(t)
	b.n1.TransferTo(sim.Server(2))
	if b.n1.Read(); b.owner.readable != 0 {
		t.Error("n1 reads although n2 may lead by now")
	}
}

// A voter refuses candidates for an election timeout after it heard the leader, also if it restarts or
// learns of a later term in between.
func TestVotersKeepTheLease(t *testing.T) {
	for what, forget := range map[string]func(b *bench){
		"restarted": func(b *bench) {
			b.w.Crash(sim.Server(1), sim.LoseAll)
			b.w.Restart(sim.Server(1))
			b.run(0)
		},
		"learnt of a later term":         func(b *bench) { b.says(3, &raft.VoteReply{Term: 5}) },
		"learnt of the candidate's term": func(b *bench) { b.says(3, &raft.VoteReply{Term: 9}) },
	} {
		b := newBenchOf(t, 3, leased)
		b.says(2, &raft.Append{Term: 1, Sent: 1})
		forget(b)
		b.says(3, &raft.VoteRequest{Term: 9, LastTerm: 9})
		if len(heard[*raft.VoteReply](b, 3)) > 0 {
			t.Errorf("n1 has %s and votes at once", what)
		}
	}
}
