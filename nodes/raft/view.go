package raft

import "distsim/sim"

// View shows the node's state as the field names it.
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
	if n.cfg.Change != nil {
		m := n.Members()
		v.Text("members", m.String())
	}
	if n.cfg.Lease {
		v.Bool("lease.promised", n.env != nil && n.bound())
	}
	if n.cfg.SnapshotEvery > 0 {
		v.Int("log.first", int64(n.log.First()))
	}
}

var roleNames = [...]string{"follower", "candidate", "leader", "pre-candidate"}

func (r role) String() string { return roleNames[r] }
