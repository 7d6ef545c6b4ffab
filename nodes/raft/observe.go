package raft

import (
	"slices"

	"distsim/nodes/raft/invariant"
	"distsim/nodes/raft/members"
	"distsim/nodes/wal"
	"distsim/nodes/wal/record"
	"distsim/sim"
)

// Invariants are the properties that must hold for the Raft group in a part of
// every server ("" for servers that are Raft nodes themselves). Pass them to
// one world only.
func Invariants(part string) []sim.Invariant { return invariant.All(groupIn(part)) }

// InvariantsOf are the properties that must hold for each of several Raft groups, in the parts of
// these names of some servers. Pass them to one world only.
func InvariantsOf(parts []string) []sim.Invariant {
	groups := make([]invariant.Group, len(parts))
	for i, part := range parts {
		groups[i] = groupIn(part)
	}
	return invariant.Groups("raft", groups)
}

func groupIn(part string) invariant.Group {
	return invariant.Group{Part: part, Disk: func() invariant.Disk { return &diskReader{} }, Configured: true}
}

// Group is this node as the invariants see it, for servers that are Raft nodes
// themselves.
func (n *Node) Group(string) invariant.Node { return (*Observed)(n) }

// Observed is a node's read-only side, for invariants.
type Observed Node

// Observe fills in what changes from step to step.
func (o *Observed) Observe(s *invariant.State) {
	s.Term, s.Vote, s.Leads = uint64(o.term), o.vote, o.role == isLeader
	s.Last, s.Commit, s.Applied = uint64(o.log.Last()), uint64(o.commit), uint64(o.applied)
	s.Kept, s.Compacted = uint64(o.kept), uint64(o.log.First()-1)
	cuts, cutAt := o.log.Cuts()
	s.Cuts, s.CutAt = cuts, uint64(cutAt)
	s.Asked, s.Served, s.ReadIndex = o.reads.asked, o.reads.told, uint64(o.reads.toldAt)
	s.Configured = o.configured
	s.Matched = 0
	if s.Leads {
		s.Matched = uint64(o.durable)
		for i := range o.followers {
			s.Matched += uint64(o.followers[i].match)
		}
	}
}

// Steps is where the node counts what it has been told and asked. While the count stays, so does the
// node.
func (o *Observed) Steps() *uint64 { return o.steps }

// Voters are those whose majority decides.
func (o *Observed) Voters() []sim.NodeID { return (*Node)(o).Members().Voters }

// Outgoing are the voters before a change that is under way, whose majority must agree, too.
func (o *Observed) Outgoing() []sim.NodeID { return (*Node)(o).Members().Outgoing }

// Configuration is the one that an entry holds, if any; for 0 the initial one.
func (o *Observed) Configuration(i uint64) (c members.Config, ok bool) {
	if i == 0 {
		return members.Config{Voters: o.cfg.Peers}, true
	}
	if e := o.log.At(Index(i)); e.Members {
		return (*Node)(o).decode(e.Command), true
	}
	return c, false
}

// InUse is the servers whose votes and copies the node counts.
func (o *Observed) InUse() (c members.Config) {
	add := func(id sim.NodeID, side members.Side) {
		if side&members.Incoming != 0 {
			c.Voters = append(c.Voters, id)
		}
		if side&members.Outgoing != 0 {
			c.Outgoing = append(c.Outgoing, id)
		}
	}
	add(o.self, o.own)
	for i, id := range o.peers {
		add(id, o.sides[i])
	}
	slices.Sort(c.Voters)
	slices.Sort(c.Outgoing)
	return c
}

// Received changes with each piece of a snapshot that the node accepts.
func (o *Observed) Received() uint64 {
	in := &o.snapshots.incoming
	return uint64(in.last)<<32 + uint64(len(in.state))
}

// Entry is the term and the command of an entry of the log.
func (o *Observed) Entry(i uint64) (term uint64, command []byte) {
	e := o.log.At(Index(i))
	return uint64(e.Term), e.Command
}

// StateHash is the state machine's hash after entry i was applied.
func (o *Observed) StateHash(i uint64) uint64 { return o.digests[i-max(uint64(o.kept), 1)] }

// Match is how much of a voter's log the leader believes to be on that voter's
// disk and equal to its own.
func (o *Observed) Match(id sim.NodeID) uint64 {
	if id == o.self {
		return uint64(o.durable)
	}
	for i, peer := range o.peers {
		if peer == id {
			return uint64(o.followers[i].match)
		}
	}
	return 0
}

// diskReader reads the records of a node's file in order, as they become durable.
type diskReader struct {
	frames wal.Reader
	rest   record.Decoder // of the frame at hand
}

// Next is the next durable record, if there is one.
func (d *diskReader) Next(file []byte) (r invariant.Record, ok bool) {
	for !d.rest.More() {
		payload, ok := d.frames.Next(file)
		if !ok {
			return r, false
		}
		d.rest = record.Decode(payload)
	}
	var rec saved
	if !rec.read(&d.rest) {
		return r, false
	}
	return invariant.Record{Index: uint64(rec.Index), Term: uint64(rec.Term), Vote: rec.vote, Command: rec.Command, Snapshot: rec.snapshot}, true
}
