// Package raft is the Raft consensus algorithm (Ongaro and Ousterhout 2014,
// figure 2): a group of machines that agrees on one sequence of commands and
// feeds it to a state machine on each of them.
//
// A Raft node is a Part of a server, over a StateMachine of its own:
//
//	s.raft = raft.New(raft.Config{}, s.store, s)
//	env.Part("raft").Attach(s.raft)
//
// The server then calls [Node.Propose] for a command, and [Node.Read] before it reads the state machine.
// If the node refuses, [Node.Leader] says where to ask.
//
// What it keeps, whatever the network loses, doubles, delays or reorders and
// whichever machines crash: one leader per term; committed entries are on the
// disks of a majority and stay; every machine applies the same commands in the
// same order. What is read without the log is at least as new as anything
// acknowledged before. It makes progress while a majority is up and can talk to
// each other; with PreVote and CheckQuorum on, also while some cannot talk to
// some. What it trusts: the bytes the disk calls durable. Damage there is
// found by checksums and the node refuses to start (package wal).
//
// With Config.SnapshotEvery, a snapshot of the state machine takes the place of the log's beginning,
// and followers that have fallen behind get it in pieces. By default there are none: the log grows for
// ever, and after a restart the state machine applies it from the first entry, unless it is a keeper,
// which has some of its state on disk. What owners can rely on with snapshots is said at Owner.
//
// A leader can hand over to another member (TransferTo).
//
// A read without the log costs a round trip to a majority, or nothing while the leader holds a lease
// (Config.Lease), which trusts clocks to keep within a bound.
//
// With Config.Change a group changes its members while it works (ChangeMembers): a single voter at
// once, several by joint consensus, learners and the leader itself included.
package raft
