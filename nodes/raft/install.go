package raft

import "distsim/sim"

// A follower that needs entries which the leader has compacted gets the leader's snapshot instead
// (figure 13), one piece at a time. Each answer says how much the follower has, so lost, repeated and
// reordered pieces do no harm. The last answer is that to an Append: the follower's log equals the
// leader's up to the end of the snapshot.

// transfer is a snapshot on its way to a follower. It is completed although the leader may have taken a
// later one: else a slow link would never carry a whole one.
type transfer struct {
	*snapshot     // nil: none
	offset    int // the follower has all before
}

// sendSnapshot sends follower i the next piece, or only a heartbeat.
func (n *Node) sendSnapshot(i int, withData bool) {
	f := &n.followers[i]
	if f.transfer.snapshot == nil || f.transfer.last <= f.match {
		f.transfer = transfer{snapshot: n.snapshots.latest}
	}
	s := f.transfer
	m := &InstallSnapshot{Term: n.term, Last: s.last, LastTerm: s.term, Members: s.members, Size: len(s.state), Offset: s.offset, Round: n.reads.round}
	if withData {
		end := min(s.offset+n.cfg.SnapshotChunk, len(s.state))
		m.Data = s.state[s.offset:end:end]
		f.inFlight, f.lacks = s.last, f.next
	}
	n.env.Send(n.peers[i], m)
}

// onInstallSnapshotReply sends the next piece. An answer that says nothing new is a copy.
func (n *Node) onInstallSnapshotReply(from sim.NodeID, m *InstallSnapshotReply) {
	i, f := n.answers(from, m.Term)
	if f == nil {
		return
	}
	if s := &f.transfer; s.snapshot != nil && s.last == m.Last && s.offset != m.Offset && f.match < s.last {
		if s.offset = m.Offset; s.offset < len(s.state) {
			n.sendSnapshot(i, true)
		}
	}
	n.confirmed(f, m.Round)
}

// incoming is what a follower has of a snapshot that a leader sends.
type incoming struct {
	snapshot
	from Term // of the leader
}

// onInstallSnapshot takes a piece, and installs the snapshot when it is whole.
func (n *Node) onInstallSnapshot(from sim.NodeID, m *InstallSnapshot) {
	if m.Term < n.term {
		n.env.Send(from, &InstallSnapshotReply{Term: n.term})
		return
	}
	n.heed(from)
	if n.log.Has(m.Last, m.LastTerm) { // and may go on behind it, which stays
		n.save()
		n.env.Send(from, &AppendReply{Term: n.term, Accepted: true, Match: m.Last, Round: m.Round})
		n.commitTo(m.Last)
		return
	}
	offset := n.collect(m)
	n.save()
	n.env.Send(from, &InstallSnapshotReply{Term: n.term, Last: m.Last, Offset: offset, Round: m.Round})
}

// collect adds a piece to those before it, and returns how much there is of the snapshot. When there is
// all, it is written to disk; a node that is still writing its own takes the last piece later.
func (n *Node) collect(m *InstallSnapshot) (offset int) {
	in := &n.snapshots.incoming
	if in.from != m.Term || in.last < m.Last {
		*in = incoming{snapshot{last: m.Last, term: m.LastTerm, members: m.Members}, m.Term}
	}
	have, end := len(in.state), m.Offset+len(m.Data)
	whole := end == m.Size
	if in.last != m.Last || m.Offset > have || end <= have && m.Size > 0 || whole && n.snapshots.saving != nil {
		return have
	}
	in.state = append(in.state[:m.Offset], m.Data...)
	if whole {
		s := in.snapshot
		n.snapshots.saving = &s
		n.rewrite()
	}
	return len(in.state)
}

// install continues from a snapshot that is durable. The log keeps what follows the snapshot if it has
// the snapshot's last entry; else it is of no use (figure 13, steps 6 and 7).
func (n *Node) install(s *snapshot) {
	if !n.restore(s) {
		return
	}
	if n.log.Has(s.last, s.term) {
		n.log.Compact(s.last)
	} else {
		n.log.Restart(s.last, s.term)
	}
	n.rebase(s)
	n.snapshots.incoming = incoming{}
	n.env.Reached("snapshot installed")
	if n.leader != 0 {
		n.env.Send(n.leader, &AppendReply{Term: n.term, Accepted: true, Match: s.last})
	}
	n.tellRestored()
}

// tellRestored tells the owner that the state has jumped.
func (n *Node) tellRestored() {
	if o, wants := n.owner.(snapshotOwner); wants {
		o.Restored(n.applied)
	}
}
