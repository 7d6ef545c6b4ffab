package raftmirror

import (
	"slices"

	"distsim/internal/guests/observed"
	"distsim/internal/kernel/role"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// The paper counts terms and indexes from 1, but programs may count either from 0, and a state does not say which.
// An index that counts from 0 is read as that of the entry before. That makes the invariants weaker, but only
// commits-own-term wrong. So that one needs proof.

// numbering is what the states of a group have shown about that.
type numbering struct {
	termZero bool // term 0 has entries, so a first entry of that term may be no placeholder
	ledZero  bool // term 0 has had a leader or a commit
	settled  bool // a log has been read, so termZero stays
	fromOne  bool // a commit index has been the length of its log
}

// noteTerms precedes the reading of a state. It returns false if the logs have been misread.
func (n *numbering) noteTerms(state *observed.State) bool {
	if n.termZero {
		return true
	}
	s, _ := parse(state, true)
	log, _ := state.Fields["log"].([]any)
	begins := len(log) > 0 && observed.Text(log[0]) == "0"
	n.ledZero = n.ledZero || s.term == 0 && (s.role == role.Leader || s.commit > 0)
	n.termZero = begins && (n.ledZero || len(s.terms) > 1 && s.terms[1] == 0)
	misread := n.termZero && n.settled
	n.settled = n.settled || s.term > 0 && begins
	return !misread
}

// noteIndexes follows the reading of a state.
func (g *Sampled) noteIndexes(id sim.NodeID, state *observed.State, shown *State) {
	next := shown.CommitIndex + 1
	g.servers.Of(id).ownIsNext = next <= shown.LastIndex && shown.TermAt(next) == shown.Term
	commit := g.servers.Of(id).latest.commit // that of shown may be a snapshot's index
	g.numbering.fromOne = g.numbering.fromOne || commit > 0 && commit == shown.LastIndex
	if observed.Text(state.Fields["commit"]) == "-1" {
		g.cannotCheckOnce(`the latest committed entry, since "commit" has been -1; if the first entry has the index 0, add 1 to it`)
	}
}

// mayCommitOwnTerm reports whether a leader's commit index would be right if it counted from 0.
func (g *Sampled) mayCommitOwnTerm(id sim.NodeID) bool {
	if g.numbering.fromOne || !g.servers.Of(id).ownIsNext {
		return false
	}
	g.cannotCheckOnce(`commits-own-term, since "commit" may count from 0; if it does, add 1 to it`)
	return true
}

func (g *Sampled) cannotCheckOnce(line string) {
	if !slices.Contains(settings.Of(g.world).Unchecked, line) {
		g.cannotCheck(line)
	}
}
