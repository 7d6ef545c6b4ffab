package protocoltest_test

import (
	"slices"
	"time"

	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

const electionTimeout = 300 * time.Millisecond

type (
	command struct {
		ID history.ID
		Op ops.Op
	}
	response struct {
		Result ops.Result
		OK     bool
	}
	requestVote   struct{ Term, LastIndex, LastTerm uint64 }
	voteGranted   struct{ Term uint64 }
	appendEntries struct {
		Term, Prev, PrevTerm, Commit uint64
		Entries                      []entry
		Sent                         time.Duration
	}
	appended struct {
		Term, Index uint64
		OK          bool
		Sent        time.Duration // of the request
	}
	electionDue  struct{}
	heartbeatDue struct{}
)

type entry struct {
	Term    uint64
	Command command
}

// raftRecord is a term and vote, and entries that follow the first Keep of the log.
type raftRecord struct {
	Term, Keep uint64
	Vote       uint32
	Entries    []entry
}

// raftServer is figure 2 of the Raft paper. With three servers, it can also read under a lease.
type raftServer struct {
	bug  string
	env  *sim.Env
	disk journal[raftRecord]

	term, commit uint64
	vote         sim.NodeID
	log          []entry
	role         string
	votes        map[sim.NodeID]bool
	next, match  sim.PerNode[uint64]

	lease, leaseEnds time.Duration
	heard            time.Duration // from a leader

	data    map[string]string
	latest  map[int]int // the last applied operation of each client
	waiting map[history.ID]sim.ReplyTo
}

func (s *raftServer) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		s.onBoot(env)
	case command:
		s.onCommand(m)
	case electionDue:
		s.campaign()
	case requestVote:
		s.onRequestVote(from, m)
	case voteGranted:
		s.onVote(from, m)
	case heartbeatDue:
		s.replicate()
	case appendEntries:
		s.onAppend(from, m)
	case appended:
		s.onAppended(from, m)
	}
}

func (s *raftServer) onBoot(env *sim.Env) {
	s.env = env
	s.heard = env.Elapsed()
	s.data = map[string]string{}
	s.latest = map[int]int{}
	s.waiting = map[history.ID]sim.ReplyTo{}
	s.disk.open(env, func(r raftRecord) {
		s.term, s.vote = r.Term, sim.NodeID(r.Vote)
		s.log = append(s.log[:r.Keep], r.Entries...)
	})
	if s.bug == "lost vote" {
		s.vote = 0
	}
	s.follow()
}

func (s *raftServer) onCommand(m command) {
	switch {
	case s.role != "leader":
		s.env.Reply(s.env.ReplyTo(), response{})
	case m.Op.Kind == ops.Get && s.readsLocally():
		s.env.Reply(s.env.ReplyTo(), response{s.execute(m), true})
	default:
		s.waiting[m.ID] = s.env.ReplyTo()
		s.save(s.lastIndex(), entry{s.term, m})
		s.replicate()
	}
}

func (s *raftServer) readsLocally() bool {
	leased := s.env.Elapsed() < s.leaseEnds || s.bug == "deposed leader reads"
	return s.role == "leader" && leased && s.termAt(s.commit) == s.term
}

func (s *raftServer) campaign() {
	if s.role == "candidate" && s.bug == "one campaign" {
		return
	}
	s.follow()
	s.role = "candidate"
	s.term++
	s.vote = s.env.ID()
	s.votes = map[sim.NodeID]bool{}
	s.save(s.lastIndex())
	for _, id := range s.env.Servers() {
		s.env.Send(id, requestVote{s.term, s.lastIndex(), s.termAt(s.lastIndex())})
	}
}

func (s *raftServer) onRequestVote(from sim.NodeID, m requestVote) {
	if s.lease > 0 && s.env.Elapsed() < s.heard+electionTimeout/2 {
		return
	}
	s.see(m.Term)
	lastTerm := s.termAt(s.lastIndex())
	current := m.LastTerm > lastTerm || m.LastTerm == lastTerm && m.LastIndex >= s.lastIndex() || s.bug == "any log wins"
	free := s.vote == 0 || s.vote == from || s.bug == "two votes"
	if m.Term == s.term && current && free {
		s.vote = from
		s.save(s.lastIndex())
		s.env.Send(from, voteGranted{s.term})
	}
}

func (s *raftServer) onVote(from sim.NodeID, m voteGranted) {
	if s.role != "candidate" || m.Term != s.term {
		return
	}
	s.votes[from] = true
	if len(s.votes) <= len(s.env.Servers())/2 {
		return
	}
	s.role = "leader"
	s.env.Cancel(electionDue{})
	for _, id := range s.env.Servers() {
		*s.next.Of(id) = s.lastIndex() + 1
		*s.match.Of(id) = 0
	}
	s.replicate()
}

func (s *raftServer) replicate() {
	for _, id := range s.env.Servers() {
		if prev := *s.next.Of(id) - 1; id != s.env.ID() {
			s.env.Send(id, appendEntries{s.term, prev, s.termAt(prev), s.commit, slices.Clone(s.log[prev:]), s.env.Elapsed()})
		}
	}
	s.env.Arm(heartbeatDue{}, electionTimeout/5)
}

func (s *raftServer) onAppend(from sim.NodeID, m appendEntries) {
	s.see(m.Term)
	if m.Term == s.term {
		s.heard = s.env.Elapsed()
		s.follow()
	}
	matches := m.Prev <= s.lastIndex() && (s.termAt(m.Prev) == m.PrevTerm || s.bug == "no consistency check")
	if m.Term < s.term || !matches {
		s.env.Send(from, appended{Term: s.term, Index: s.commit})
		return
	}
	for i, e := range m.Entries {
		if keep := m.Prev + uint64(i); keep == s.lastIndex() || s.log[keep].Term != e.Term || s.bug == "always truncates" {
			s.save(keep, m.Entries[i:]...)
			break
		}
	}
	last := m.Prev + uint64(len(m.Entries))
	s.commitTo(min(m.Commit, last))
	s.env.Send(from, appended{s.term, last, true, m.Sent})
}

func (s *raftServer) onAppended(from sim.NodeID, m appended) {
	s.see(m.Term)
	if s.role != "leader" || m.Term != s.term {
		return
	}
	*s.next.Of(from) = m.Index + 1
	if !m.OK {
		if s.bug == "leader truncates" {
			s.save(s.commit)
		}
		return
	}
	*s.match.Of(from) = max(*s.match.Of(from), m.Index)
	s.leaseEnds = max(s.leaseEnds, m.Sent+s.lease)
	copies := 1
	for _, id := range s.env.Servers() {
		if *s.match.Of(id) >= m.Index {
			copies++
		}
	}
	if copies > len(s.env.Servers())/2 && (s.termAt(m.Index) == s.term || s.bug == "figure 8") {
		s.commitTo(m.Index)
	}
}

func (s *raftServer) see(term uint64) {
	if term > s.term {
		s.term, s.vote = term, 0
		s.save(s.lastIndex())
		s.follow()
	}
}

func (s *raftServer) follow() {
	s.role = "follower"
	s.env.Cancel(heartbeatDue{})
	s.env.Arm(electionDue{}, s.env.Duration("election", sim.Uniform(electionTimeout/2, electionTimeout)))
}

func (s *raftServer) save(keep uint64, entries ...entry) {
	s.log = append(s.log[:keep], entries...)
	s.disk.write(raftRecord{s.term, keep, uint32(s.vote), entries}, entries == nil || s.bug != "unsynced entries")
}

func (s *raftServer) commitTo(index uint64) {
	for ; s.commit < index; s.commit++ {
		c := s.log[s.commit].Command
		result := s.execute(c)
		if to, ok := s.waiting[c.ID]; ok {
			s.env.Reply(to, response{result, true})
			delete(s.waiting, c.ID)
		}
	}
}

func (s *raftServer) execute(c command) ops.Result {
	if c.Op.Kind == ops.Get {
		value, found := s.data[c.Op.Key]
		return ops.Result{Value: value, Found: found}
	}
	if c.ID.N > s.latest[c.ID.Client] || s.bug == "no sessions" {
		s.latest[c.ID.Client] = c.ID.N
		s.data[c.Op.Key] = c.Op.Value
	}
	return ops.Result{OK: true}
}

func (s *raftServer) lastIndex() uint64 { return uint64(len(s.log)) }

func (s *raftServer) termAt(index uint64) uint64 {
	if index == 0 {
		return 0
	}
	return s.log[index-1].Term
}

func (s *raftServer) View(v *sim.View) {
	v.Text("role", s.role)
	v.Epoch("term", s.term)
}
