package story

import (
	"cmp"
	"slices"
	"strconv"

	"distsim/internal/guests/guesttrace"
	"distsim/internal/kernel/role"
	"distsim/internal/lazyregexp"
	"distsim/sim"
	"distsim/sim/history"
)

// Guests that show the state of Raft are told by the changes of that state. This file selects them.

type replicaChange = guesttrace.ReplicaChange

var (
	namedEntry = lazyregexp.New(`\b(?:entry|index|up to|ended at) (\d+)`)
	namedTerm  = lazyregexp.New(`\bterm (\d+)`)
)

// aboutReplicas reports whether a violation rests on the state of such guests.
func (t *Teller) aboutReplicas(v sim.Violation) bool {
	ofRaft := func(p sim.Place) bool {
		return slices.Contains([]string{"role", "term", "vote", "commit", "log.last"}, p.Field)
	}
	return len(t.replicas) > 0 && slices.ContainsFunc(v.Fields, ofRaft)
}

// replicasUntil are the changes up to a record.
func (t *Teller) replicasUntil(end uint64) []replicaChange {
	n, _ := slices.BinarySearchFunc(t.replicas, end+1, func(c replicaChange, seq uint64) int { return cmp.Compare(c.Seq, seq) })
	return t.replicas[:n]
}

// replicaChangeAt is nil unless a record is such a change.
func (t *Teller) replicaChangeAt(seq uint64) *replicaChange {
	if past := t.replicasUntil(seq); len(past) > 0 && past[len(past)-1].Seq == seq {
		return &past[len(past)-1]
	}
	return nil
}

// protocolTrail has the changes that explain a violation, the most telling first.
func (t *Teller) protocolTrail(v sim.Violation, ops []history.Op) (moments []moment) {
	var picked []replicaChange
	switch {
	case t.aboutReplicas(v):
		picked = changesBehindInvariant(t.replicasUntil(v.Seq), v)
	case len(ops) > 1 && len(t.replicas) > 0:
		picked = t.changesBehindRead(ops[0], ops[1])
	}
	for _, c := range picked {
		if slices.ContainsFunc(moments, func(m moment) bool { return m.seq == c.Seq }) {
			continue
		}
		moments = append(moments, t.event(c.Seq, ""))
		if v.Property == "one-leader-per-term" && isElection(c) && c.Now.Vote == "" {
			moments = append(moments, t.voteReplies(c)...)
		}
	}
	return moments
}

// changesBehindInvariant are the last change, lost votes, and the histories of the entry and the terms that a violation names.
func changesBehindInvariant(past []replicaChange, v sim.Violation) []replicaChange {
	var terms []int
	for _, m := range namedTerm.FindAllStringSubmatch(v.Detail, -1) {
		term, _ := strconv.Atoi(m[1])
		terms = append(terms, term)
	}
	var ofEntry []replicaChange
	if m := namedEntry.FindStringSubmatch(v.Detail); m != nil {
		index, _ := strconv.Atoi(m[1])
		ofEntry = entryHistory(past, index)
	}
	elected := where(past, func(c replicaChange) bool { return isElection(c) && slices.Contains(terms, c.Now.TermNumber()) })
	votes := votesIn(past, slices.Max(append(terms, 0)))
	return slices.Concat(latest(past, 1), where(votes, losesVote), ofEntry, elected, votes)
}

// changesBehindRead are the commit and the entry of a write, the last commit of the server that has answered a
// read, and the election in between.
func (t *Teller) changesBehindRead(read, write history.Op) []replicaChange {
	lastCommit := func(op history.Op) []replicaChange {
		server := t.answeredBy(op)
		if server == 0 {
			return nil
		}
		return latest(where(t.replicasUntil(t.sentAt(op)), func(c replicaChange) bool {
			return c.Node == server && c.Now.CommitIndex() > c.Was.CommitIndex()
		}), 1)
	}
	past, commit := t.replicasUntil(read.Returned), lastCommit(write)
	picked := slices.Concat(commit, lastCommit(read))
	if elections := where(past, isElection); len(elections) > 1 {
		last := elections[len(elections)-1]
		picked = slices.Concat(picked, []replicaChange{last}, votesIn(t.replicasUntil(last.Seq), last.Now.TermNumber()))
	}
	for _, c := range commit {
		picked = append(picked, entryHistory(past, c.Now.CommitIndex())...)
	}
	return picked
}

// entryHistory is the first commit of an index, and the changes that add, replace or lose its entry on any server.
func entryHistory(past []replicaChange, index int) []replicaChange {
	commits := where(past, func(c replicaChange) bool { return c.Now.CommitIndex() >= index })
	return append(commits[:min(len(commits), 1)], where(past, func(c replicaChange) bool {
		return (c.Was.LastIndex() >= index) != (c.Now.LastIndex() >= index) || replaces(c, index)
	})...)
}

// votesIn are the changes that give or lose a vote in a term. Without the field, they are those that enter the term.
func votesIn(past []replicaChange, term int) []replicaChange {
	return where(past, func(c replicaChange) bool {
		was, now := c.Was.TermNumber(), c.Now.TermNumber()
		return term > 0 && (now == term && (was != term || c.Was.Vote != c.Now.Vote) || was == term && now < term)
	})
}

// losesVote reports whether a server gives up a vote without reaching a later term.
func losesVote(c replicaChange) bool {
	return c.Was.VotedFor != 0 && c.Was.Vote != c.Now.Vote && c.Now.TermNumber() <= c.Was.TermNumber()
}

func replaces(c replicaChange, index int) bool {
	was, now := c.Was.TermAt(index), c.Now.TermAt(index)
	return was != now && was != 0 && now != 0
}

func isElection(c replicaChange) bool {
	return role.Of(c.Now.Role) == role.Leader && (c.Was.Role != c.Now.Role || c.Was.Term != c.Now.Term)
}

func where(all []replicaChange, keep func(replicaChange) bool) []replicaChange {
	return slices.DeleteFunc(slices.Clone(all), func(c replicaChange) bool { return !keep(c) })
}

func latest(all []replicaChange, n int) []replicaChange { return all[max(0, len(all)-n):] }
