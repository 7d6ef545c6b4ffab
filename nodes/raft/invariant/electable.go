package invariant

import (
	"slices"

	"distsim/sim"
)

// R4 ahead of time, for configured nodes without a Disk: no node that lacks a committed entry could win an election now.
// With fixed voters R8 implies that. After an unsafe change of voters, the chance lasts only until the next messages
// arrive, so a run seldom takes it.
func (k *knowledge) incompleteElectable() *sim.Violation {
	last := uint64(len(k.committed)) - 1
	c := k.committed[last]
	for _, m := range k.members {
		if m.node == nil || m.holds(last, c.place) || m.voters.Side(m.id) == 0 {
			continue
		}
		if !k.wouldElect(m, m.voters.Voters) || m.voters.Joint() && !k.wouldElect(m, m.voters.Outgoing) {
			continue
		}
		by := k.member(m.world, c.by)
		backers := slices.DeleteFunc(m.voters.All(), func(id sim.NodeID) bool { return !k.member(m.world, id).wouldVote(m) })
		return k.violation([]string{"members", "log.last", "commit"}, []sim.NodeID{c.by, m.id},
			"%v committed entry %d with the voters %s, but %v lacks it and uses the voters %s, of which %v could elect it",
			c.by, last, by.voters.String(), m.id, m.voters.String(), backers).
			Titled("%v could be elected without an entry that %v committed", m.id, c.by)
	}
	return nil
}

func (k *knowledge) wouldElect(candidate *member, voters []sim.NodeID) bool {
	votes := 0
	for _, id := range voters {
		if k.member(candidate.world, id).wouldVote(candidate) {
			votes++
		}
	}
	return votes > len(voters)/2
}

// wouldVote is the rule of §5.4.1. Some implementations also refuse unless they know both nodes as voters.
func (m *member) wouldVote(candidate *member) bool {
	if m.node == nil || m.voters.Side(candidate.id) == 0 || m.voters.Side(m.id) == 0 {
		return false
	}
	own, other := m.log[m.now.Last].term, candidate.log[candidate.now.Last].term
	return other > own || other == own && candidate.now.Last >= m.now.Last
}
