package raftmirror

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"distsim/internal/guests/observed"
	"distsim/internal/kernel/role"
	"distsim/internal/plan/settings"
	"distsim/nodes/raft/invariant"
	"distsim/sim"
)

// Sampled is a group whose servers show only some of their states, as an observed.Node does.
//
// Most invariants are about states that servers have had, so a missed state can hide a violation but cannot cause
// one. Two are about what a majority has now. For those a state counts only if it is newer than the latest election
// and commit.
type Sampled struct {
	Group
	world  *sim.World
	fields Fields

	servers sim.PerNode[voter]
	leaders map[uint64]ballot   // by term
	elected election            // that of the highest term
	starts  map[uint64]logEntry // the last entry before those of each term
	commit  uint64              // the highest
	news    time.Duration       // when that or a leader was last new
	blind   bool                // the logs are not known

	// The votes of servers in term 0 and of candidates. A vote such as 0 may mean none, or the first server.
	initialVotes, ownVotes map[string]bool

	numbering   numbering
	placeholder Placeholder
	mayCompact  bool // a log has been shorter than its commit index, and no snapshot is named
}

// Observe adds the invariants of a group to a world, as far as the fields allow. It returns nil if they allow none.
func Observe(w *sim.World, voters []sim.NodeID, fields Fields) *Sampled {
	g := &Sampled{
		Group: *NewGroup(voters), world: w, fields: fields, blind: !fields.hasLog(),
		leaders: map[uint64]ballot{}, starts: map[uint64]logEntry{},
		initialVotes: map[string]bool{}, ownVotes: map[string]bool{},
	}
	if !fields.has("role") || !fields.has("term") {
		g.cannotCheck(`Raft's invariants, since the servers show no "role" and "term"; set State on their guest.Program`)
		return nil
	}
	unchecked, lines := fields.unchecked()
	g.cannotCheck(lines...)
	for _, rule := range g.Invariants(g.host) {
		switch name := rule.Name(); {
		case slices.Contains(unchecked, name):
		case slices.Contains(slices.Concat(needLog, needEachTerm, needCommit), name):
			w.AddInvariant(logRule{rule, g})
		default:
			w.AddInvariant(rule)
		}
	}
	return g
}

// Service returns the invariants of normal service, as far as the fields allow.
func (g *Sampled) Service(timeout time.Duration) []sim.Invariant {
	rules := []sim.Invariant{g.KeepsLeader(g.voters, timeout)}
	if g.fields.has("readLease") {
		rules = append(rules, g.leaseIsExclusive())
	} else {
		g.cannotCheck(`lease-is-exclusive, since the servers' state has no field "readLease"`)
	}
	if !g.fields.has("commit") {
		g.cannotCheck(`followers-commit, since the servers' state has no field "commit"`)
		return rules
	}
	return append(rules, FollowersCommit(timeout, func(w *sim.World, id sim.NodeID) (sim.Replica, bool) {
		s, state := g.servers.Of(id).latest, g.servers.Of(id).state
		if s.term == 0 {
			return sim.Replica{}, false
		}
		if s.role != role.Leader && state.Printed && time.Duration(w.Now())-state.At > commitTimeouts/2*timeout {
			const stale = "followers-commit, since a follower that is behind has not printed its state again; print it periodically"
			if s.commit < g.commit {
				g.cannotCheckOnce(stale)
			}
			return sim.Replica{}, false
		}
		replica := sim.Replica{Position: s.commit, Term: s.term, Leads: s.role == role.Leader, Needs: g.voters}
		if !replica.Leads { // a snapshot's index may count from 1 where the commit index counts from 0
			replica.Position = max(s.commit, s.snapshot.index)
		}
		return replica, true
	}))
}

func (g *Sampled) cannotCheck(lines ...string) {
	facts := settings.Of(g.world)
	facts.Unchecked = append(facts.Unchecked, lines...)
}

// Missing says what no state has shown, although every group that accepts writes has it; "" if there is nothing.
func (g *Sampled) Missing() string {
	switch {
	case len(g.leaders) == 0:
		return `no server has shown the role leader; if the program has another name for it, give "role" a condition, such as "state == 2"`
	case g.commit == 0 && g.fields.has("commit"):
		return `no server has shown a commit index; check the field "commit"`
	}
	return ""
}

// A logRule is checked for as long as the logs are known.
type logRule struct {
	sim.Invariant
	group *Sampled
}

func (r logRule) Check(w *sim.World, id sim.NodeID) *sim.Violation {
	v := r.Invariant.Check(w, id)
	if r.group.blind || v != nil && r.Name() == "commits-own-term" && r.group.mayCommitOwnTerm(id) {
		return nil
	}
	if v != nil && r.group.mayCompact {
		v.Headline = cmp.Or(v.Headline, v.Detail)
		v.Detail += `; if the servers compact their logs, name the fields "snapshot" and "snapshotTerm"`
	} else if v != nil && r.Name() == "applied-commit-last" && r.group.placeholder.seen {
		v.Headline = cmp.Or(v.Headline, v.Detail)
		v.Detail += "; if its first entry, of term 0, is no placeholder, add 1 to all terms"
	}
	return v
}

// sampledMirror is the Mirror of an observed.Node.
type sampledMirror struct {
	Mirror
	of     *Sampled
	id     sim.NodeID
	node   observed.Node // nil: the server is no voter
	state  *observed.State
	sample sample
}

func (g *Sampled) host(server sim.Node) invariant.Host {
	m := &sampledMirror{Mirror: g.NewMirror(), of: g}
	for _, id := range g.voters {
		if g.world.Node(id) == server {
			m.id = id
			m.node, _ = server.(observed.Node)
		}
	}
	return m
}

// Group is nil while the server is in term 0, since it may not have read its disk yet.
func (m *sampledMirror) Group(string) invariant.Node {
	if m.node != nil && m.node.State() != m.state {
		m.state = m.node.State()
		m.update()
	}
	if m.sample.term == 0 {
		return nil
	}
	return m
}

// Outdated reports whether the server may have voted or stored entries since its latest state.
func (m *sampledMirror) Outdated() bool { return m.state.At < m.of.news }

func (m *sampledMirror) update() {
	g := m.of
	if !g.numbering.noteTerms(m.state) && !g.blind {
		g.blind = true
		g.cannotCheck("the logs, since term 0 has entries, one of which was taken for a placeholder; add 1 to all terms")
	}
	s, err := parse(m.state, g.numbering.termZero)
	if !g.numbering.termZero && g.placeholder.MayStay(m.state) {
		err = errors.New(`the log had a placeholder, and may still have one after a snapshot; leave it out, as in "log": "log[1:]", ` +
			"or with a function if only a new log has one")
	}
	if err != nil {
		m.node.RejectState(err.Error())
		return
	}
	before := m.sample
	m.sample = s
	if s.term == 0 {
		g.initialVotes[s.vote] = true
		return
	}
	if s.role == role.Candidate {
		g.ownVotes[s.vote] = true
	}
	if len(s.terms) < len(before.terms) && uint64(len(s.terms)) < s.commit && !g.fields.has("snapshot") {
		g.mayCompact = true
	}
	m.noteNews(before)
	shown := State{Term: s.term, VotedFor: m.votedFor(before.term == 0), Leader: s.role == role.Leader}
	terms := g.wholeLog(s)
	if !g.blind {
		shown.LastIndex = uint64(len(terms))
		shown.CommitIndex = max(s.commit, s.snapshot.index)
		shown.TermAt = func(index uint64) uint64 { return terms[index-1] }
	}
	g.noteIndexes(m.id, m.state, &shown)
	m.Show(shown)
}

// noteNews records an election or a commit that no earlier state has shown.
func (m *sampledMirror) noteNews(before sample) {
	g, s := m.of, m.sample
	now := time.Duration(g.world.Now())
	if _, known := g.leaders[s.term]; !known && s.role == role.Leader {
		g.leaders[s.term] = ballot{m.id, s.vote}
		g.news = now
		if s.term > g.elected.term {
			g.elected = election{m.id, s.term, now}
		}
		switch {
		case s.last.term < s.term:
			g.starts[s.term] = s.end()
		case before.term == s.term && before.last.term < s.term: // a candidate's log does not change
			g.starts[s.term] = before.end()
		}
	}
	if commit := max(s.commit, s.snapshot.index); commit > g.commit {
		g.commit = commit
		g.news = now
	}
}
