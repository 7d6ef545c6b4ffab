package host

import (
	etcd "go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"

	"distsim/nodes/raft/invariant"
	"distsim/sim"
)

// Invariants are those of the groups that run as the part called raft. Pass them to one
// world only, with the Archive of its servers.
func Invariants(a *Archive) []sim.Invariant {
	all := invariant.All(invariant.Group{Part: part, Disk: func() invariant.Disk { return &diskReader{log: newLog(a)} }})
	return append(all, changesInTurn())
}

// observed is a node's read-only side, for invariants.
type observed Node

// Observe fills in what changes from step to step.
func (o *observed) Observe(s *invariant.State) {
	s.Term, s.Vote, s.Leads = o.hard.GetTerm(), server(o.hard.GetVote()), o.leadTerm != 0
	s.Last, s.Commit, s.Applied, s.Kept = o.log.last(), o.hard.GetCommit(), o.applied, o.kept
	s.Cuts, s.CutAt = o.log.cuts, o.log.cutAt
	s.Asked, s.Served, s.ReadIndex = o.reads.asked, o.reads.served, o.reads.servedAt
	s.Matched = 0
	if s.Leads {
		for _, match := range o.matches {
			s.Matched += match
		}
	}
}

// Voters are the members of the group that decided on its latest commit.
func (o *observed) Voters() []sim.NodeID { return servers(o.decided.GetVoters()) }

func servers(members []uint64) []sim.NodeID {
	out := make([]sim.NodeID, 0, 8)
	for _, id := range members {
		out = append(out, server(id))
	}
	return out
}

// Outgoing are the members before a joint change that is not over.
func (o *observed) Outgoing() []sim.NodeID { return servers(o.decided.GetVotersOutgoing()) }

// Entry is the term and the command of an entry of the log, compacted or not.
func (o *observed) Entry(i uint64) (term uint64, bytes []byte) {
	return o.log.all[i].GetTerm(), command(o.log.all[i])
}

// StateHash is the state machine's hash after entry i was applied.
func (o *observed) StateHash(i uint64) uint64 { return o.digests[i-max(o.kept, 1)] }

// Match is how much of a voter's log the leader believes to be on that voter's disk.
func (o *observed) Match(voter sim.NodeID) uint64 {
	if i := voter.Ordinal() - 1; i < len(o.matches) {
		return o.matches[i]
	}
	return 0
}

// measure notes what the library believes of the other members' disks. While it is ahead
// of what it has shown, that would not fit the rest.
func (n *Node) measure() {
	if n.soft.RaftState != etcd.StateLeader {
		return
	}
	clear(n.matches)
	n.lib.WithProgress(func(id uint64, _ etcd.ProgressType, p tracker.Progress) {
		for len(n.matches) < int(id) {
			n.matches = append(n.matches, 0)
		}
		n.matches[id-1] = p.Match
	})
}
