package invariant

import (
	"slices"

	"distsim/nodes/raft/members"
	"distsim/sim"
)

// Where disks cannot be read, what a node has failed to persist shows when it restarts.

// withoutDisks returns the rules that need no Disk.
func (k *knowledge) withoutDisks() []sim.Invariant {
	k.broken |= 1 << matchIsTrue // so that it is never judged
	return slices.DeleteFunc(k.panel.Invariants(), func(rule sim.Invariant) bool {
		return rule.Name() == k.prefix+judges[matchIsTrue].name
	})
}

// A decision is an election or a commit. Its own voters must remember it, whoever votes later.
type decision struct {
	number uint64            // the term or the index; 0: there has been none
	voters [2]members.Config // before and after its step, which may have counted either
}

// learnDecisions notes what the event has decided.
func (k *knowledge) learnDecisions(m *member) {
	before, fixed := m.voters, m.now.Configured == 0
	if fixed {
		m.voters.Voters = m.node.Voters()
	} else if m.now.Configured != m.was.Configured {
		m.voters = members.Config{Voters: slices.Clone(m.node.Voters())}
		if joint, ok := m.node.(joint); ok {
			m.voters.Outgoing = slices.Clone(joint.Outgoing())
		}
	}
	if m.was.Configured == 0 {
		before = m.voters
	}
	voters := [2]members.Config{before, m.voters}
	if m.becameLeader() && m.now.Term > k.election.number && k.broken&(1<<oneLeaderPerTerm) == 0 {
		k.election = decision{m.now.Term, voters}
	}
	// A follower is the first to show a commit if a crash hides its leader's step, and it may use other voters.
	leads := m.now.Leads || m.was.Leads && m.was.Term == m.now.Term
	if k.grown && (fixed || leads) {
		k.commit = decision{uint64(len(k.committed)) - 1, voters}
	}
}

// R6: a majority still has its vote for the latest leader, or is in a later term.
func (k *knowledge) electionRemembered(m *member) *sim.Violation {
	term := k.election.number
	leader := k.leaders[term]
	lacking := k.noQuorum(m, &k.election, func(v *member) bool {
		return v.now.Term > term || v.now.Term == term && v.now.Vote == leader
	})
	if lacking == nil {
		return nil
	}
	return k.violation([]string{"vote", "term"}, lacking,
		"%v was elected in term %d, but %v have lost their vote for it or never gave it, which leaves no majority", leader, term, lacking).
		Titled("no majority remembers its vote for %v", leader)
}

// R8: a majority still has all committed entries.
func (k *knowledge) commitRemembered(m *member) *sim.Violation {
	last := k.commit.number
	c := k.committed[last]
	lacking := k.noQuorum(m, &k.commit, func(v *member) bool { return v.holds(last, c.place) })
	if lacking == nil {
		return nil
	}
	return k.violation([]string{"commit", "log.last"}, lacking,
		"%v committed entry %d of term %d, but %v have lost it or never had it, which leaves no majority", c.by, last, c.term, lacking).
		Titled("no majority has an entry that %v committed", c.by)
}

// noQuorum lists the voters of a decision that are up and fail a test, or nil if the rest could have made it.
func (k *knowledge) noQuorum(m *member, d *decision, passes func(*member) bool) (failing []sim.NodeID) {
	if m.node == nil || d.number == 0 {
		return nil
	}
	for i := range d.voters {
		failing = k.noMajority(m, d.voters[i].Voters, passes)
		if failing == nil {
			failing = k.noMajority(m, d.voters[i].Outgoing, passes)
		}
		if failing == nil {
			break
		}
	}
	return failing
}

// noMajority lists the voters that are up and fail a test, or nil if the rest are a majority.
func (k *knowledge) noMajority(m *member, voters []sim.NodeID, passes func(*member) bool) (failing []sim.NodeID) {
	for _, id := range voters {
		if v := k.member(m.world, id); v.node != nil && !passes(v) && !outdated(v.node) {
			failing = append(failing, id)
		}
	}
	if len(voters)-len(failing) > len(voters)/2 {
		return nil
	}
	return failing
}

// outdated reports whether a node shows an earlier state than its present one, as a guest may.
func outdated(n Node) bool {
	sampled, ok := n.(interface{ Outdated() bool })
	return ok && sampled.Outdated()
}
