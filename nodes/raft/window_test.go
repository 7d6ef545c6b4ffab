package raft_test

import (
	"testing"

	"distsim/nodes/raft"
)

// ahead makes n1 a leader of three that may send three entries before it hears of the first.
func ahead(t *testing.T) *bench {
	b := newBenchOf(t, 3, raft.Config{Window: 3})
	b.elect()
	b.has(1, 2)
	b.forget()
	for _, c := range []string{"a", "b", "c", "d", "e", "f"} {
		b.n1.Propose([]byte(c))
	}
	b.run(5 * diskTime) // a message waits for the writes before it
	return b
}

// began lists where the entries of the Appends begin that a puppet has heard.
func (b *bench) began(by int) (at []raft.Index) {
	for _, m := range heard[*raft.Append](b, by) {
		if len(m.Entries) > 0 {
			at = append(at, m.Entries[0].Index)
		}
	}
	return at
}

func (b *bench) wantBegan(what string, want ...raft.Index) {
	b.Helper()
	got := b.began(2)
	if len(got) != len(want) {
		b.Fatalf("%s: Appends begin at %v, want %v", what, got, want)
	}
	for i := range want {
		if got[i] != want[i] {
			b.Fatalf("%s: Appends begin at %v, want %v", what, got, want)
		}
	}
}

func TestLeaderSendsAheadWithinItsWindow(t *testing.T) {
	b := ahead(t)
	b.wantBegan("without an answer", 2, 3, 4)
	b.says(2, &raft.AppendReply{Term: 1, Accepted: true, Match: 3})
	b.wantBegan("after an answer", 5)
	b.run(heartbeat)
	b.wantBegan("after a heartbeat", 4)
}

// The second Append was lost or late: the follower refuses what comes behind it.
func TestLeaderFillsAGapInTheWindow(t *testing.T) {
	b := ahead(t)
	b.forget()
	b.says(2, &raft.AppendReply{Term: 1, Refused: 3, Conflict: 3})
	b.wantBegan("after a refusal", 3)
}

// While the leader searches backwards for a common entry, the follower also refuses the batches behind
// the first, and names positions that the search has passed.
func TestLaterRefusalsDoNotUndoTheSearch(t *testing.T) {
	b := newBenchOf(t, 3, raft.Config{Window: 10})
	b.says(3, &raft.Append{Term: 1, Entries: []raft.Entry{{Index: 1, Term: 1}, {Index: 2, Term: 1}, {Index: 3, Term: 1}, {Index: 4, Term: 1}}})
	b.elect()
	b.says(2, &raft.AppendReply{Term: 2, Refused: 4, Conflict: 3})
	b.n1.Propose([]byte("a"))
	b.run(5 * diskTime)
	b.forget()
	b.says(2, &raft.AppendReply{Term: 2, Refused: 5, Conflict: 5})
	b.wantBegan("after a refusal of the second batch", 3)
}
