// Package raft is a key-value store on Raft, with sessions, snapshots and lease reads.
// It needs two or more servers. Each clock may drift by 5%; wall clocks are not used.
package raft

import (
	"slices"
	"time"

	"distsim/sim"
	"distsim/sim/history/ops"

	"example.com/blindcore/internal/bug"
	"example.com/blindcore/internal/journal"
)

const (
	maxDriftPPM = 50_000
	heartbeat   = 50 * time.Millisecond
	minElection = 150 * time.Millisecond
	maxElection = 300 * time.Millisecond
	// leaseTime ends on the slowest clock before minElection does on the fastest.
	leaseTime    = minElection*(1e6-maxDriftPPM)/(1e6+maxDriftPPM) - time.Millisecond
	compactAfter = 8 // applied entries
	maxBatch     = 4 // entries per message
)

const (
	follower  = "follower"
	candidate = "candidate"
	leader    = "leader"
)

type entry struct {
	Term    uint64
	Command command
}

// snapshot is the store as of an entry. It is immutable.
type snapshot struct {
	Index, Term uint64
	Store       store
}

// record is one atomic change of the persistent state.
type record struct {
	Term     uint64
	Vote     sim.NodeID
	Snapshot *snapshot `json:",omitempty"` // replaces the whole log
	After    uint64    // Entries replace all that follows this index
	Entries  []entry   `json:",omitempty"`
}

// Messages and timers.
type (
	requestVote struct{ Term, LastIndex, LastTerm uint64 }
	voteReply   struct {
		Term    uint64
		Granted bool
	}
	appendEntries struct {
		Term, PrevIndex, PrevTerm, Commit uint64
		Snapshot                          *snapshot // ends at PrevIndex; for a follower that is far behind
		Entries                           []entry
		Sent                              time.Duration // on the leader's clock
	}
	appendReply struct {
		Term  uint64
		OK    bool
		Index uint64        // the logs match up to here
		Sent  time.Duration // echoes the request
	}
	newerTerm struct{ Term uint64 } // answers a deposed leader
	response  struct {
		OK     bool
		Result ops.Result
	}
	electionTimer  struct{}
	heartbeatTimer struct{}
)

// peer is what a candidate or leader knows of another server in its term.
type peer struct {
	id          sim.NodeID
	voted       bool
	next, match uint64
	leaseUntil  time.Duration
}

type server struct {
	env     *sim.Env
	journal journal.Journal[record]

	// Persistent.
	term uint64
	vote sim.NodeID
	snap *snapshot
	log  []entry // follows snap

	role    string
	commit  uint64 // also the last applied entry
	store   store
	heard   time.Duration // the last contact with a leader
	peers   []*peer
	waiting map[uint64]sim.ReplyTo // clients, by log index
}

func newServer() sim.Node {
	return &server{role: follower, snap: &snapshot{Store: newStore()}, store: newStore()}
}

func (s *server) View(v *sim.View) {
	v.Text("role", s.role)
	v.Epoch("term", s.term)
	v.Offset("commit", int64(s.commit))
	v.Offset("snapshot", int64(s.snap.Index))
}

func (s *server) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		s.env = env
		if s.journal.Open(env, s.replay) {
			s.heard = env.Elapsed() // a lease from before the crash may still run
			s.armElection()
		}
	case electionTimer:
		s.campaign()
	case heartbeatTimer:
		s.broadcast()
	case requestVote:
		s.onRequestVote(from, m)
	case voteReply:
		s.onVoteReply(from, m)
	case appendEntries:
		s.onAppend(from, m)
	case appendReply:
		s.onAppendReply(from, m)
	case newerTerm:
		s.observe(m.Term)
	case command:
		s.onCommand(m)
	default:
		s.journal.Handle(m)
	}
}

func (s *server) replay(r record) {
	s.term, s.vote = r.Term, r.Vote
	if r.Snapshot != nil {
		s.snap, s.log = r.Snapshot, nil
		s.commit, s.store = s.snap.Index, s.snap.Store.clone()
	}
	if len(r.Entries) > 0 {
		s.log = append(s.log[:r.After-s.snap.Index], r.Entries...)
	}
}

func (s *server) lastIndex() uint64 { return s.snap.Index + uint64(len(s.log)) }

func (s *server) after(index uint64) []entry { return s.log[index-s.snap.Index:] }

func (s *server) termAt(index uint64) uint64 {
	if index == s.snap.Index {
		return s.snap.Term
	}
	return s.log[index-s.snap.Index-1].Term
}

// matches reports whether the log has an entry of the current leader, or has compacted it.
func (s *server) matches(index, term uint64) bool {
	return index < s.snap.Index || index <= s.lastIndex() && s.termAt(index) == term
}

func (s *server) peer(id sim.NodeID) *peer {
	return s.peers[slices.IndexFunc(s.peers, func(p *peer) bool { return p.id == id })]
}

// quorum reports whether this server and the peers that agree are a majority.
func (s *server) quorum(agrees func(*peer) bool) bool {
	n := 1
	for _, p := range s.peers {
		if agrees(p) {
			n++
		}
	}
	return 2*n > len(s.peers)+1
}

func (s *server) armElection() {
	s.env.Arm(electionTimer{}, s.env.Duration("election", sim.Uniform(minElection, maxElection)))
}

// observe steps down if term is newer.
func (s *server) observe(term uint64) {
	if term <= s.term {
		return
	}
	if s.role == leader {
		s.env.Cancel(heartbeatTimer{})
		s.armElection()
	}
	s.role, s.waiting = follower, nil
	s.journal.Write(record{Term: term})
}

func (s *server) campaign() {
	s.role, s.peers = candidate, nil
	s.journal.Write(record{Term: s.term + 1, Vote: s.env.ID()})
	last := s.lastIndex()
	for _, id := range s.env.Servers() {
		if id != s.env.ID() {
			s.peers = append(s.peers, &peer{id: id, next: last + 1})
			s.env.Send(id, requestVote{s.term, last, s.termAt(last)})
		}
	}
	s.armElection()
}

func (s *server) onRequestVote(from sim.NodeID, m requestVote) {
	if s.env.Elapsed()-s.heard < minElection {
		return // the leader's lease relies on this
	}
	s.observe(m.Term)
	lastTerm := s.termAt(s.lastIndex())
	upToDate := m.LastTerm > lastTerm || m.LastTerm == lastTerm && m.LastIndex >= s.lastIndex()
	grant := m.Term == s.term && upToDate && (s.vote == 0 || s.vote == from)
	if grant {
		s.journal.Write(record{Term: s.term, Vote: from})
		s.armElection()
	}
	s.env.Send(from, voteReply{s.term, grant})
}

func (s *server) onVoteReply(from sim.NodeID, m voteReply) {
	s.observe(m.Term)
	if s.role != candidate || m.Term != s.term && !bug.On("raft/stale-vote-counted") || !m.Granted {
		return
	}
	s.peer(from).voted = true
	if s.quorum(func(p *peer) bool { return p.voted }) {
		s.role, s.waiting = leader, map[uint64]sim.ReplyTo{}
		s.env.Cancel(electionTimer{})
		s.propose(command{})
	}
}

// leaseClock is the clock that times the leader's lease.
func (s *server) leaseClock() time.Duration {
	if bug.On("raft/wall-clock-lease") {
		return time.Duration(s.env.Now())
	}
	return s.env.Elapsed()
}

// readsLocally reports whether the leader has applied all earlier terms and holds a lease.
func (s *server) readsLocally() bool {
	return s.role == leader && (s.termAt(s.commit) == s.term || bug.On("raft/read-before-noop")) &&
		s.quorum(func(p *peer) bool { return s.leaseClock() < p.leaseUntil })
}

func (s *server) onCommand(c command) {
	switch {
	case s.role != leader:
		s.env.Reply(s.env.ReplyTo(), response{})
	case c.Op.Kind == ops.Get && s.readsLocally():
		s.env.Reached("lease read")
		s.env.Reply(s.env.ReplyTo(), response{true, s.store.execute(c.Op)})
	default:
		s.propose(c)
		s.waiting[s.lastIndex()] = s.env.ReplyTo()
	}
}

// propose syncs before it sends, so whatever a follower acknowledges is durable here too.
func (s *server) propose(c command) {
	s.journal.Write(record{Term: s.term, Vote: s.vote, After: s.lastIndex(), Entries: []entry{{s.term, c}}})
	s.broadcast()
}

func (s *server) broadcast() {
	for _, p := range s.peers {
		s.replicate(p)
	}
	s.env.Arm(heartbeatTimer{}, heartbeat)
}

func (s *server) replicate(p *peer) {
	m := appendEntries{Term: s.term, PrevIndex: p.next - 1, Commit: s.commit, Sent: s.leaseClock()}
	if m.PrevIndex < s.snap.Index {
		m.Snapshot, m.PrevIndex = s.snap, s.snap.Index
	}
	m.PrevTerm = s.termAt(m.PrevIndex)
	rest := s.after(m.PrevIndex)
	m.Entries = slices.Clone(rest[:min(len(rest), maxBatch)])
	s.env.Send(p.id, m)
}

func (s *server) onAppend(from sim.NodeID, m appendEntries) {
	if m.Term < s.term {
		s.env.Send(from, newerTerm{s.term})
		return
	}
	s.observe(m.Term)
	s.role, s.heard = follower, s.env.Elapsed()
	s.armElection()
	reinstall := bug.On("raft/snapshot-drops-suffix") && m.Snapshot != nil && m.Snapshot.Index >= s.snap.Index
	if reinstall || !s.matches(m.PrevIndex, m.PrevTerm) {
		if m.Snapshot == nil {
			s.env.Send(from, appendReply{s.term, false, s.commit, m.Sent})
			return
		}
		s.env.Reached("snapshot installed")
		s.journal.Write(record{Term: s.term, Vote: s.vote, Snapshot: m.Snapshot})
	}
	for i, e := range m.Entries {
		if prev := m.PrevIndex + uint64(i); !s.matches(prev+1, e.Term) {
			s.journal.Write(record{Term: s.term, Vote: s.vote, After: prev, Entries: m.Entries[i:]})
			break
		}
	}
	match := m.PrevIndex + uint64(len(m.Entries))
	s.env.Send(from, appendReply{s.term, true, match, m.Sent})
	s.commitTo(min(m.Commit, match))
}

func (s *server) onAppendReply(from sim.NodeID, m appendReply) {
	if s.role != leader || m.Term != s.term {
		return
	}
	p := s.peer(from)
	p.leaseUntil = max(p.leaseUntil, m.Sent+leaseTime)
	if m.OK && m.Index > p.match {
		p.match = m.Index
		s.advanceCommit()
	}
	if next := max(p.match, m.Index) + 1; next != p.next {
		p.next = next
		if next <= s.lastIndex() {
			s.replicate(p)
		}
	}
}

func (s *server) advanceCommit() {
	for i := s.lastIndex(); i > s.commit && s.termAt(i) == s.term; i-- {
		if s.quorum(func(p *peer) bool { return p.match >= i }) {
			s.commitTo(i)
			return
		}
	}
}

// commitTo applies entries, answers their clients and compacts the log.
func (s *server) commitTo(index uint64) {
	for s.commit < index {
		c := s.after(s.commit)[0].Command
		s.commit++
		s.store.apply(c)
		if client, ok := s.waiting[s.commit]; ok {
			delete(s.waiting, s.commit)
			latest := s.store.Sessions[c.ID.Client]
			s.env.Reply(client, response{latest.N == c.ID.N, latest.Result})
		}
	}
	if s.commit-s.snap.Index >= compactAfter {
		snap := &snapshot{s.commit, s.termAt(s.commit), s.store.clone()}
		s.log = slices.Clone(s.after(s.commit))
		s.snap = snap
		s.journal.Compact(record{s.term, s.vote, snap, snap.Index, s.log})
	}
}
