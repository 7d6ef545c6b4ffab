package protocoltest

import (
	"distsim/nodes/raft/invariant"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// raftGroup is what the mirrors of one world share.
type raftGroup struct {
	voters   []sim.NodeID
	read     func(sim.Node) RaftState
	previous map[logEntry]uint64 // the term of the entry before each one that was in any log

	led, voted, committed bool // some state has shown it
}

// logEntry identifies an entry, as long as each term has one leader that only appends.
type logEntry struct{ index, term uint64 }

func raftInvariants(voters []sim.NodeID, read func(sim.Node) RaftState) []sim.Invariant {
	g := &raftGroup{voters: voters, read: read, previous: map[logEntry]uint64{}}
	rules := invariant.All(invariant.Group{Host: func(server sim.Node) invariant.Host {
		return &raftMirror{group: g, server: server}
	}})
	writes := func(input any) bool {
		op, ok := input.(ops.Op)
		return ok && op.Kind != ops.Get
	}
	return append(except(rules, "read-is-current"), stateShown(writes, g.missing))
}

func (g *raftGroup) missing() string {
	switch {
	case !g.led:
		return "Leader"
	case !g.committed:
		return "a CommitIndex"
	}
	return ""
}

// state reads a server, and rejects what no Raft can be in.
func (g *raftGroup) state(server sim.Node) RaftState {
	s := g.read(server)
	g.led = g.led || s.Leader
	g.voted = g.voted || s.VotedFor != 0
	g.committed = g.committed || s.CommitIndex > 0
	require(s.TermAt != nil, "Raft.State must set TermAt")
	require(!s.Leader || s.Term > 0, "Raft.State returned a leader in term 0; it must set Term")
	require(!s.Leader || g.voted, "Raft.State returned a leader, but never a vote; it must set VotedFor")
	require(int64(s.LastIndex) >= 0, "Raft.State returned a negative LastIndex; that of an empty log is 0")
	require(s.LastIndex >= s.SnapshotIndex, "Raft.State returned a LastIndex below SnapshotIndex; it must count the snapshot's entries")
	return s
}

// raftMirror shows one incarnation of a server to the invariants, with a log that is never compacted.
type raftMirror struct {
	group  *raftGroup
	server sim.Node
	shown  invariant.State
	terms  []uint64 // by index − 1
}

func (m *raftMirror) Observe(out *invariant.State) {
	s := m.group.state(m.server)
	m.followSnapshot(s)
	m.followLog(s)
	m.shown.Term = s.Term
	m.shown.Vote = s.VotedFor
	m.shown.Leads = s.Leader
	m.shown.Last = s.LastIndex
	// By the rule in the paper's figure 2, a short AppendEntries may lower a follower's commit index.
	m.shown.Commit = max(m.shown.Commit, s.CommitIndex, s.SnapshotIndex)
	*out = m.shown
}

// followSnapshot fills in the entries that a received or recovered snapshot stands for.
func (m *raftMirror) followSnapshot(s RaftState) {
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

func (m *raftMirror) followLog(s RaftState) {
	i := s.SnapshotIndex + 1
	for i <= s.LastIndex && m.holds(i, s.TermAt(i)) {
		i++
	}
	m.cut(i)
	for ; i <= s.LastIndex; i++ {
		term := s.TermAt(i)
		require(term > 0, "RaftState.TermAt returned 0 for an entry; indexes and terms count from 1")
		if i > 1 {
			m.group.previous[logEntry{i, term}] = m.terms[i-2]
		}
		m.terms = append(m.terms, term)
	}
}

func (m *raftMirror) holds(index, term uint64) bool {
	return index <= uint64(len(m.terms)) && m.terms[index-1] == term
}

// cut removes the entries from an index on, if there are any.
func (m *raftMirror) cut(from uint64) {
	if from <= uint64(len(m.terms)) {
		m.terms = m.terms[:from-1]
		m.shown.Cuts++
		m.shown.CutAt = from
	}
}

func (m *raftMirror) Group(string) invariant.Node     { return m }
func (m *raftMirror) Voters() []sim.NodeID            { return m.group.voters }
func (m *raftMirror) Entry(i uint64) (uint64, []byte) { return m.terms[i-1], nil }
func (m *raftMirror) StateHash(uint64) uint64         { return 0 }
func (m *raftMirror) Match(sim.NodeID) uint64         { return 0 }
