package raftmirror

import (
	"slices"

	"distsim/internal/guests/observed"
	"distsim/sim"
)

// A ballot is a leader, with its own vote. That shows how the program names it.
type ballot struct {
	leader sim.NodeID
	vote   string
}

// A voter is what is known of a server over all its incarnations.
type voter struct {
	latest sample
	state  *observed.State // from which that is read
	forgot uint64          // the term whose vote a restart has erased

	ownIsNext bool // the entry after its commit index is of its term
}

// votedFor is the leader of the server's term, unless its latest state proves that it has no vote for that leader.
//
// Some programs clear their vote once they have an entry of the term. That is harmless, as no rival of that term has
// such an entry. If only a restart clears it, the program does not save its votes. Without a log, nothing is proved.
func (m *sampledMirror) votedFor(restarted bool) sim.NodeID {
	s, v := m.sample, m.of.servers.Of(m.id)
	won := m.of.leaders[s.term]
	hasEntry := func(x sample) bool { return x.term == s.term && x.lastTerm() == s.term }
	if restarted && hasEntry(v.latest) && v.latest.vote == won.vote && s.vote != won.vote {
		v.forgot = s.term
	}
	v.latest, v.state = s, m.state
	harmless := hasEntry(s) && v.forgot != s.term
	if s.vote == won.vote || harmless || !m.of.fields.hasLog() || m.of.namesNobody(won.vote) {
		return won.leader
	}
	return 0
}

func (g *Sampled) namesNobody(vote string) bool {
	return slices.Contains([]string{"-", "", "-1"}, vote) || g.initialVotes[vote] && !g.ownVotes[vote]
}
