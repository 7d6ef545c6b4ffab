package raft

import (
	"slices"
	"time"

	"distsim/nodes/raft/members"
)

// A leader may answer reads without a message as long as no other can have been elected (dissertation
// §6.4.1). With Config.Lease, voters refuse every candidate until the least election timeout has passed
// since they heard from a leader, whatever terms they learn of meanwhile. So when a quorum has answered
// an Append, the leader has that long from when it sent it, by its own clock, less what two clocks may
// differ by: Config.DriftPPM. A voter that restarts may have heard from the leader just before.
//
// The successor in a transfer is exempt from refusal, and its order may arrive late. So there is no
// lease in a term in which one was sent; reads then need a round of heartbeats, as without leases.

// leaseTime is how long a lease lasts: a leader with the slowest clock must not take longer for it than
// a voter with the fastest takes for an election timeout.
func (c *Config) leaseTime() time.Duration {
	const whole = 1_000_000
	drift := int64(c.DriftPPM)
	return time.Duration(int64(c.ElectionTimeout.Min()) / (whole + drift) * (whole - drift))
}

// checkLease refuses leases that do not protect anything.
func (c *Config) checkLease() {
	if c.Lease && !c.CheckQuorum {
		panic("raft: Config.Lease needs CheckQuorum: without it, followers vote for candidates while the leader's lease is valid")
	}
}

// Leased reports whether this node leads and holds a lease, so that it would answer a read now.
func (n *Node) Leased() bool { return n.role == isLeader && n.hasLease() }

// RefusesCandidates reports whether this node would ignore a candidate now, unless its leader hands over.
// A lease relies on a quorum of such nodes.
func (n *Node) RefusesCandidates() bool { return n.cfg.CheckQuorum && n.hearsLeader() }

// hasLease reports whether this leader knows all that is committed, and that it still leads.
func (n *Node) hasLease() bool {
	if !n.cfg.Lease || n.handOver.sent || n.own != members.Incoming || n.history[len(n.history)-1].Joint() || n.log.Term(n.commit) != n.term {
		return false
	}
	now := n.env.Elapsed()
	answered := append(n.sent[:0], now)
	for i := range n.followers {
		if n.sides[i] != 0 {
			answered = append(answered, n.followers[i].answered)
		}
	}
	n.sent = answered
	slices.Sort(answered)
	since := answered[len(answered)-n.cfg.Quorum(len(answered))]
	return since > 0 && now-since < n.cfg.leaseTime()
}

// leaseFrom is when a lease would begin that rests on an Append sent now.
func (n *Node) leaseFrom() time.Duration {
	if !n.cfg.Lease {
		return 0
	}
	return n.env.Elapsed()
}

// readNow serves a read at once.
func (n *Node) readNow() {
	r := &n.reads
	r.joined, r.served, r.told, r.toldAt = r.asked, r.asked, r.asked, n.commit
	n.reader.Readable(1)
}

// bound reports whether this node may have promised a leader to refuse candidates.
func (n *Node) bound() bool {
	return n.cfg.Lease && n.env.Elapsed()-n.heard < n.cfg.ElectionTimeout.Min()
}

// owesRefusal reports whether a lease forbids a vote in the current term. A node can learn of the
// candidate's term from another message, and then the request is not one that it ignores.
func (n *Node) owesRefusal(m *VoteRequest) bool {
	return m.Term == n.term && n.vote == 0 && n.leader == 0 && !m.Transfer && n.bound()
}
