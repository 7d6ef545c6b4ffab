package protocoltest

import (
	"slices"

	"distsim/internal/check/raftmirror"
	"distsim/internal/plan/settings"
	"distsim/nodes/raft/invariant"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// raftGroup reads the handlers of one world.
type raftGroup struct {
	raft Raft

	led, voted bool   // some state has shown it
	committed  uint64 // the highest commit index that a state has shown

	// What the operators know of the leader of the highest term.
	term   uint64
	leader sim.NodeID
	voters []sim.NodeID // sorted
}

func (g *raftGroup) invariants(w *sim.World) []sim.Invariant {
	mirrors := raftmirror.NewGroup(w.Servers())
	if g.raft.changesVoters() {
		mirrors = raftmirror.NewChangingGroup(g.raft.VotersAt != nil)
	}
	rules := mirrors.Invariants(func(server sim.Node) invariant.Host {
		h := &raftHost{group: g, server: server, mirror: mirrors.NewMirror()}
		h.mirror.VotersAt = func(index uint64) (voters, outgoing []sim.NodeID) { return g.raft.VotersAt(server, index) }
		return h
	})
	writes := func(input any) bool {
		op, ok := input.(ops.Op)
		return ok && op.Kind != ops.Get
	}
	rules = append(rules, stateShown(writes, g.missing))
	if oneSeedIn(16, w) {
		g.watchIdleLog(w)
	}
	if facts := settings.Of(w); g.raft.changesVoters() {
		facts.Unchecked = append(facts.Unchecked, "keeps-leader, since a server that was removed may disturb the leader")
	} else {
		rules = append(rules, mirrors.KeepsLeader(w.Servers(), g.raft.Timeout))
	}
	return append(rules, raftmirror.FollowersCommit(g.raft.Timeout, g.replicaAmong(w.Servers())))
}

// replicaAmong reads the commit index of a server.
func (g *raftGroup) replicaAmong(servers []sim.NodeID) func(*sim.World, sim.NodeID) (sim.Replica, bool) {
	return func(w *sim.World, id sim.NodeID) (sim.Replica, bool) {
		if !slices.Contains(servers, id) || w.Node(id) == nil {
			return sim.Replica{}, false
		}
		s := g.raft.State(w.Node(id))
		r := sim.Replica{Position: max(s.CommitIndex, s.SnapshotIndex), Term: s.Term, Leads: s.Leader, Needs: servers}
		if g.raft.changesVoters() {
			r.Followers = append([]sim.NodeID{}, s.Voters...)
		}
		return r, true
	}
}

func (g *raftGroup) missing() string {
	switch {
	case !g.led:
		return "Leader"
	case g.committed == 0:
		return "a CommitIndex"
	}
	return ""
}

// state reads a server, and rejects what no Raft can be in.
func (g *raftGroup) state(server sim.Node) RaftState {
	s := g.raft.State(server)
	g.led = g.led || s.Leader
	g.voted = g.voted || s.VotedFor != 0
	g.committed = max(g.committed, s.CommitIndex)
	require(s.TermAt != nil, "Raft.State must set TermAt")
	require(!s.Leader || g.voted, "Raft.State returned a leader, but never a vote; it must set VotedFor")
	require(int64(s.LastIndex) >= 0, "Raft.State returned a negative LastIndex; that of an empty log is 0")
	require(s.LastIndex >= s.SnapshotIndex, "Raft.State returned a LastIndex below SnapshotIndex; it must count the snapshot's entries")
	hasLaterEntry := s.Leader && s.Term == 0 && s.LastIndex > 0 && s.TermAt(s.LastIndex) > 0
	require(!hasLaterEntry, "Raft.State returned a leader in term 0 with an entry of a later term; it must set Term")
	if g.raft.changesVoters() {
		require(!s.Leader || len(s.Voters) > 0, "Raft.State returned a leader without voters; with ChangeVoter or SetVoters it must set Voters")
		require(!s.Leader || len(s.Voters) > 1, "Raft.State returned a leader with one voter; a leader must refuse a change that leaves fewer than two")
		require(g.areServers(s.Voters) && g.areServers(s.Outgoing), "Raft.State returned a voter that is no server; use sim.Server(n), from 1 to Raft.Servers")
	}
	return s
}

func (g *raftGroup) areServers(ids []sim.NodeID) bool {
	return !slices.ContainsFunc(ids, func(id sim.NodeID) bool { return !id.IsServer() || id.Ordinal() > g.raft.Servers })
}

// raftHost reads one incarnation of a server after each of its steps.
type raftHost struct {
	group  *raftGroup
	server sim.Node
	mirror raftmirror.Mirror
}

func (h *raftHost) Group(string) invariant.Node {
	g := h.group
	s := g.state(h.server)
	valid := h.mirror.Show(raftmirror.State(s))
	require(valid, "RaftState.TermAt returned 0 for an entry, but term 0 has had no leader; indexes count from 1, so leave out a placeholder")
	if s.Leader && s.Term >= g.term {
		g.term, g.leader, g.voters = s.Term, s.VotedFor, h.mirror.Voters()
	}
	return &h.mirror
}
