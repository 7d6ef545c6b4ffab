package raft

import (
	"distsim/nodes/wal/record"
	"distsim/sim"
)

// What one save writes is a frame of the write-ahead log (package wal). It holds
// records, each a kind and numbers (package record):
//
//	state  term, vote
//	entry  term, index, length + 1, command; length + 1 is 0 for no command
//	members  like entry; the command is a configuration (package members)
//	snapshot  term, index, length, configuration, length, state
//
// An entry takes the place of any at its index and after it. A snapshot stands for all entries up to
// its own, and is the first record of a file.
const (
	stateRecord    = 1
	entryRecord    = 2
	snapshotRecord = 3
	membersRecord  = 4
)

// saved is one record of a payload: a state; an entry when Index is not 0; or a snapshot, whose state
// machine is then in Command.
type saved struct {
	Entry
	vote     sim.NodeID
	snapshot bool
	members  []byte // a snapshot's
}

func appendSnapshot(b []byte, s *snapshot) []byte {
	b = append(b, snapshotRecord)
	b = record.AppendUint(b, uint64(s.term))
	b = record.AppendUint(b, uint64(s.last))
	return record.AppendBytes(record.AppendBytes(b, s.members), s.state)
}

func appendState(b []byte, term Term, vote sim.NodeID) []byte {
	b = append(b, stateRecord)
	b = record.AppendUint(b, uint64(term))
	return record.AppendUint(b, uint64(vote))
}

func appendEntry(b []byte, e *Entry) []byte {
	if e.Members {
		b = append(b, membersRecord)
	} else {
		b = append(b, entryRecord)
	}
	b = record.AppendUint(b, uint64(e.Term))
	b = record.AppendUint(b, uint64(e.Index))
	if e.Command == nil {
		return record.AppendUint(b, 0)
	}
	b = record.AppendUint(b, uint64(len(e.Command))+1)
	return append(b, e.Command...)
}

// read takes one record off a payload; the command is part of it. It reports
// false when the bytes are no record.
func (r *saved) read(d *record.Decoder) bool {
	*r = saved{}
	switch kind := d.Uint(); kind {
	case stateRecord:
		r.Term, r.vote = Term(d.Uint()), sim.NodeID(d.Uint())
	case entryRecord, membersRecord:
		r.Term, r.Index, r.Members = Term(d.Uint()), Index(d.Uint()), kind == membersRecord
		if size := d.Uint(); size > 0 {
			r.Command = d.Take(size - 1)
		}
	case snapshotRecord:
		r.Term, r.Index, r.snapshot = Term(d.Uint()), Index(d.Uint()), true
		r.members, r.Command = d.Bytes(), d.Bytes()
	default:
		return false
	}
	return d.Good()
}
