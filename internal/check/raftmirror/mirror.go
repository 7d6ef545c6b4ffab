// Package raftmirror shows the servers of any implementation of Raft to the invariants, by their terms and indexes.
//
//	mirror.go   a server as the invariants want it
//	voters.go   voters that change
//	service.go  what a healthy group must do
//	sampled.go  servers that show only some of their states, as guests do
//	fields.go   the names and values of such a state
//	votes.go    whether such a state still has its vote
//	zero.go     terms and indexes that count from 0
//	logs.go     the part of a log that such a state leaves out
package raftmirror

import (
	"slices"

	"distsim/nodes/raft/invariant"
	"distsim/nodes/raft/members"
	"distsim/sim"
)

// A Group is what the mirrors of one world share.
type Group struct {
	voters   []sim.NodeID
	previous map[logEntry]uint64 // the term of the entry before each one that was in any log
	elected  int                 // how many terms have had a leader, later than all before
	latest   uint64              // the last of those
	ledZero  bool                // term 0 has had a leader

	changing bool                        // the states show the voters
	configs  map[logEntry]members.Config // of the entries that hold one; nil: the states do not show them
	initial  members.Config
	unsafe   error // the first change that violates quorums-overlap
}

// NewGroup returns one whose voters never change.
func NewGroup(voters []sim.NodeID) *Group {
	return &Group{voters: voters, previous: map[logEntry]uint64{}}
}

// Invariants are those that mirrors allow. They call host once for each incarnation.
func (g *Group) Invariants(host func(server sim.Node) invariant.Host) []sim.Invariant {
	all := invariant.All(invariant.Group{Host: host, Configured: g.configs != nil})
	if g.configs != nil {
		all = append(all, overlap{g})
	}
	return slices.DeleteFunc(all, func(rule sim.Invariant) bool { return rule.Name() == "read-is-current" })
}

// NewMirror returns one with an empty log.
func (g *Group) NewMirror() Mirror { return Mirror{group: g, inUse: members.Config{Voters: g.voters}} }

// State is protocoltest.RaftState.
type State struct {
	Term          uint64
	VotedFor      sim.NodeID
	Leader        bool
	CommitIndex   uint64
	LastIndex     uint64
	SnapshotIndex uint64
	TermAt        func(index uint64) uint64
	Voters        []sim.NodeID
	Outgoing      []sim.NodeID
}

// logEntry identifies an entry, as long as each term has one leader that only appends.
type logEntry struct{ index, term uint64 }

// Mirror shows one incarnation of a server to the invariants, with a log that is never compacted.
type Mirror struct {
	// VotersAt is protocoltest.Raft.VotersAt for this server, if the group has logged configurations.
	VotersAt func(index uint64) (voters, outgoing []sim.NodeID)

	group *Group
	shown invariant.State
	terms []uint64 // by index − 1

	inUse, initial members.Config
}

// Show takes the server's next state. It returns false if a new entry has the term 0, and that has had no leader.
func (m *Mirror) Show(s State) (valid bool) {
	m.group.ledZero = m.group.ledZero || s.Leader && s.Term == 0
	if s.Leader && s.Term > m.group.latest {
		m.group.elected++
		m.group.latest = s.Term
	}
	if m.group.changing {
		m.followVoters(s)
	}
	m.followSnapshot(s)
	valid = m.followLog(s)
	m.shown.Term = s.Term
	m.shown.Vote = s.VotedFor
	m.shown.Leads = s.Leader
	m.shown.Last = s.LastIndex
	// By the rule in the paper's figure 2, a short AppendEntries may lower a follower's commit index.
	m.shown.Commit = max(m.shown.Commit, s.CommitIndex, s.SnapshotIndex)
	return valid
}

// followSnapshot fills in the entries that a received or recovered snapshot stands for.
func (m *Mirror) followSnapshot(s State) {
	last := s.SnapshotIndex
	if last == 0 || m.holds(last, s.TermAt(last)) {
		return
	}
	m.cut(1)
	m.terms = make([]uint64, last)
	term := s.TermAt(last)
	for i := last; i > 0; i-- {
		m.terms[i-1] = term
		term = m.group.previous[logEntry{i, term}]
	}
}

func (m *Mirror) followLog(s State) (valid bool) {
	valid = true
	i := s.SnapshotIndex + 1
	for i <= s.LastIndex && m.holds(i, s.TermAt(i)) {
		i++
	}
	m.cut(i)
	for ; i <= s.LastIndex; i++ {
		term := s.TermAt(i)
		valid = valid && (term > 0 || m.group.ledZero)
		if i > 1 {
			m.group.previous[logEntry{i, term}] = m.terms[i-2]
		}
		m.terms = append(m.terms, term)
		if m.group.configs != nil {
			m.followEntry(s, logEntry{i, term})
		}
	}
	return valid
}

func (m *Mirror) holds(index, term uint64) bool {
	return index <= uint64(len(m.terms)) && m.terms[index-1] == term
}

// cut removes the entries from an index on, if there are any.
func (m *Mirror) cut(from uint64) {
	if from <= uint64(len(m.terms)) {
		m.terms = m.terms[:from-1]
		m.shown.Cuts++
		m.shown.CutAt = from
	}
}

// These methods implement invariant.Node.

func (m *Mirror) Observe(out *invariant.State)    { *out = m.shown }
func (m *Mirror) Voters() []sim.NodeID            { return m.inUse.Voters }
func (m *Mirror) Entry(i uint64) (uint64, []byte) { return m.terms[i-1], nil }
func (m *Mirror) StateHash(uint64) uint64         { return 0 }
func (m *Mirror) Match(sim.NodeID) uint64         { return 0 }
