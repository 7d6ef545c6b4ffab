package host

import (
	"fmt"
	"strings"

	etcd "go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"distsim/nodes/raft/members"
	"distsim/sim"
)

// View shows the node with the fields that stories of Raft are told by.
func (n *Node) View(v *sim.View) {
	v.Text("role", roles[n.soft.RaftState])
	v.Int("term", int64(n.Term()))
	v.Node("vote", server(n.hard.GetVote()))
	v.Node("leader", n.Leader())
	v.Int("commit", int64(n.hard.GetCommit()))
	v.Int("applied", int64(n.applied))
	v.Int("log.last", int64(n.log.last()))
	v.Int("log.lastTerm", int64(n.log.all[n.log.last()].GetTerm()))
	v.Int("snapshot", int64(n.snapped))
	if n.cfg.SnapshotEvery > 0 {
		first, _ := n.log.FirstIndex() // a MemoryStorage never fails
		v.Int("log.first", int64(first))
		if v.Wants("snapshot.sending") {
			v.Text("snapshot.sending", n.sending())
		}
	}
	if n.cfg.Spares > 0 || n.cfg.Resizing != Fixed {
		n.viewMembers(v)
	}
}

// viewMembers shows the configuration in force, and how many changes are in the log: the library goes
// by one only when it is applied.
func (n *Node) viewMembers(v *sim.View) {
	if v.Wants("members") {
		c := members.Config{Voters: servers(n.config.GetVoters()), Outgoing: servers(n.config.GetVotersOutgoing()),
			Learners: servers(n.config.GetLearners())}
		v.Text("members", c.String())
	}
	unapplied := 0
	for i := n.applied + 1; i <= n.log.last(); i++ {
		if n.log.all[i].GetType() != pb.EntryNormal {
			unapplied++
		}
	}
	v.Int("members.unapplied", int64(unapplied))
}

// sending lists the snapshots that a leader is sending: 17 to n2, 12 to n3.
func (n *Node) sending() string {
	if n.soft.RaftState != etcd.StateLeader {
		return ""
	}
	var all []string
	n.lib.WithProgress(func(id uint64, _ etcd.ProgressType, p tracker.Progress) {
		if p.State == tracker.StateSnapshot {
			all = append(all, fmt.Sprintf("%d to %v", p.PendingSnapshot, server(id)))
		}
	})
	return strings.Join(all, ", ")
}

var roles = map[etcd.StateType]string{etcd.StateFollower: "follower", etcd.StateCandidate: "candidate",
	etcd.StateLeader: "leader", etcd.StatePreCandidate: "pre-candidate"}
