package raft

import (
	"fmt"
	"strings"

	"distsim/sim"
)

// View shows the node's state. Membership, leases and snapshots have fields only
// if the configuration turns them on.
func (n *Node) View(v *sim.View) {
	v.Text("role", n.role.String())
	v.Int("term", int64(n.term))
	v.Node("vote", n.vote)
	v.Node("leader", n.leader)
	v.Int("commit", int64(n.commit))
	v.Int("applied", int64(n.applied))
	v.Int("log.last", int64(n.log.Last()))
	v.Int("log.lastTerm", int64(n.log.LastTerm()))
	v.Int("read.index", int64(n.reads.underWay()))
	v.Node("transferTo", n.handOver.to)
	if n.cfg.Change != nil {
		n.viewMembers(v)
	}
	if n.cfg.Lease {
		v.Bool("lease.promised", n.env != nil && n.bound())
		if v.Wants("lease.held") {
			v.Bool("lease.held", n.log.Has(n.commit, n.term) && n.Leased())
		}
	}
	if n.cfg.SnapshotEvery > 0 {
		n.viewSnapshots(v)
	}
}

// viewMembers shows the configuration in force, and what a leader must wait for before it changes that.
func (n *Node) viewMembers(v *sim.View) {
	if v.Wants("members") {
		m := n.Members()
		v.Text("members", m.String())
	}
	uncommitted := 0
	for i := range n.history {
		if n.history[i].at > n.commit {
			uncommitted++
		}
	}
	v.Int("members.uncommitted", int64(uncommitted))
	v.Bool("committedInTerm", n.role == isLeader && n.log.Has(n.commit, n.term))
}

// viewSnapshots shows the snapshots that the node has, writes, receives and sends, each by its last entry.
func (n *Node) viewSnapshots(v *sim.View) {
	s := &n.snapshots
	v.Int("log.first", int64(n.log.First()))
	v.Int("snapshot", int64(s.end()))
	saving := Index(0)
	if s.saving != nil {
		saving = s.saving.last
	}
	v.Int("snapshot.saving", int64(saving))
	if v.Wants("snapshot.receiving") {
		v.Text("snapshot.receiving", s.incoming.progress())
	}
	if v.Wants("snapshot.sending") {
		v.Text("snapshot.sending", n.sending())
	}
}

// progress says how much of a snapshot has arrived: 17 (64 bytes).
func (in *incoming) progress() string {
	if in.from == 0 {
		return ""
	}
	return fmt.Sprintf("%d (%d bytes)", in.last, len(in.state))
}

// sending lists the snapshots that a leader is sending: 17 to n2, 12 to n3.
func (n *Node) sending() string {
	if n.role != isLeader {
		return ""
	}
	var all []string
	for i := range n.followers {
		if f := &n.followers[i]; f.transfer.snapshot != nil && f.match < f.transfer.last {
			all = append(all, fmt.Sprintf("%d to %v", f.transfer.last, n.peers[i]))
		}
	}
	return strings.Join(all, ", ")
}

var roleNames = [...]string{"follower", "candidate", "leader", "pre-candidate"}

func (r role) String() string { return roleNames[r] }
