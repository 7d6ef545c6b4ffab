package invariant

import "distsim/sim"

// promise is a message by which its sender says what it has on its disk.
type promise interface{ Promises() Promised }

// Promised is what such a message says; zero: nothing.
type Promised struct {
	Term uint64 // in which it says so
	Own  bool   // the sender has voted for itself
	Vote bool   // the sender has voted for the receiver
	Last uint64 // the sender has the log up to here
}

// vote is whom the sender has voted for.
func (p *Promised) vote(from, to sim.NodeID) sim.NodeID {
	switch {
	case p.Own:
		return from
	case p.Vote:
		return to
	}
	return 0
}

// saidIsSaved is R13: a granted vote, a candidacy and the entries that a server says it has are on
// its disk when the message leaves.
func (k *knowledge) saidIsSaved(w *sim.World, from, to sim.NodeID, p Promised) *sim.Violation {
	m, vote := k.member(w, from), p.vote(from, to)
	if m.hasSaved(p, vote) {
		return nil
	}
	if k.readDisk(m); m.hasSaved(p, vote) {
		return nil
	}
	if vote != 0 {
		return k.violation([]string{"vote", "term"}, []sim.NodeID{from},
			"%v sends %v its vote for %v in term %d before persisting it", from, to, vote, p.Term).
			Titled("%v sends a vote before persisting it", from)
	}
	return k.violation([]string{"log.last"}, []sim.NodeID{from},
		"%v acknowledges to %v entries up to %d, but has persisted them only up to %d", from, to, p.Last, len(m.stored)-1).
		Titled("%v acknowledges entries before persisting them", from)
}

// hasSaved compares a promise with what is known of the disk. A disk that is in a later term proves
// nothing: what was promised may have been replaced since.
func (m *member) hasSaved(p Promised, vote sim.NodeID) bool {
	switch {
	case m.term > p.Term:
		return true
	case vote != 0:
		return m.term == p.Term && m.vote == vote
	}
	return p.Last < uint64(len(m.stored))
}

// witness is R13 for all groups of a world.
func witness(name string, groups ...*knowledge) sim.Witness {
	return sim.AssertSends(name, func(w *sim.World, from, to sim.NodeID, m sim.Message) *sim.Violation {
		said, ok := m.(promise)
		if !ok {
			return nil
		}
		promised := said.Promises()
		if promised == (Promised{}) {
			return nil
		}
		part := w.LeavingPart()
		for _, k := range groups {
			if k.group.Part == part {
				return k.saidIsSaved(w, from, to, promised)
			}
		}
		return nil
	})
}
