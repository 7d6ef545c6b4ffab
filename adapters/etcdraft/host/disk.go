package host

import (
	"fmt"

	"distsim/nodes/raft/invariant"
	"distsim/nodes/wal"
	"distsim/nodes/wal/record"
	"distsim/sim"
	pb "go.etcd.io/raft/v3/raftpb"
)

// What a record of the file is, its first number.
const (
	ofState    = iota // term, vote and commit index
	ofEntry           // replaces those from its index on
	ofSnapshot        // replaces the log unless that has its last entry
)

func appendState(b []byte, s *pb.HardState) []byte {
	b = record.AppendUint(b, ofState)
	b = record.AppendUint(record.AppendUint(b, s.GetTerm()), s.GetVote())
	return record.AppendUint(b, s.GetCommit())
}

func appendEntry(b []byte, e *pb.Entry) []byte {
	b = record.AppendUint(record.AppendUint(b, ofEntry), e.GetIndex())
	b = record.AppendUint(record.AppendUint(b, e.GetTerm()), uint64(e.GetType()))
	return record.AppendBytes(b, e.GetData())
}

func appendSnapshot(b []byte, s *pb.Snapshot) []byte {
	p := packSnapshot(s)
	b = record.AppendUint(record.AppendUint(b, ofSnapshot), p.Index)
	b = record.AppendUint(b, p.Term)
	for _, ids := range [][]uint64{p.Config.Voters, p.Config.Outgoing, p.Config.Learners, p.Config.Next} {
		b = record.AppendInt(b, len(ids))
		for _, id := range ids {
			b = record.AppendUint(b, id)
		}
	}
	return record.AppendBytes(record.AppendBool(b, p.Config.AutoLeave), p.Data)
}

// saved is one record read back; one of its fields is set.
type saved struct {
	state    *pb.HardState
	entry    *pb.Entry
	snapshot *pb.Snapshot
}

func readSaved(d *record.Decoder) (r saved, ok bool) {
	switch d.Uint() {
	case ofState:
		term, vote, commit := d.Uint(), d.Uint(), d.Uint()
		r.state = &pb.HardState{Term: &term, Vote: &vote, Commit: &commit}
	case ofEntry:
		e := Entry{Index: d.Uint(), Term: d.Uint(), Kind: pb.EntryType(d.Uint()), Data: clone(d.Bytes())}
		r.entry = e.unpack()
	case ofSnapshot:
		s := Snapshot{Index: d.Uint(), Term: d.Uint()}
		for _, ids := range []*[]uint64{&s.Config.Voters, &s.Config.Outgoing, &s.Config.Learners, &s.Config.Next} {
			for range d.Count() {
				*ids = append(*ids, d.Uint())
			}
		}
		s.Config.AutoLeave, s.Data = d.Bool(), clone(d.Bytes())
		r.snapshot = s.unpack()
	default:
		return r, false
	}
	return r, d.Good()
}

// clone copies bytes out of the file; none are nil, as in the log.
func clone(b []byte) []byte { return append([]byte(nil), b...) }

// image is what a node's file says.
type image struct {
	state    *pb.HardState
	snapshot *pb.Snapshot // the latest
	log      *log         // of which only all is filled in
}

// replay takes over the records of one frame.
func (im *image) replay(payload []byte) error {
	for d := record.Decode(payload); d.More(); {
		r, ok := readSaved(&d)
		switch {
		case !ok:
			return fmt.Errorf("a frame has a valid checksum but invalid records")
		case r.state != nil:
			im.state = r.state
		case r.snapshot != nil:
			im.snapshot = r.snapshot
			im.log.adopt(r.snapshot)
		case r.entry.GetIndex() > im.log.last()+1:
			return fmt.Errorf("entry %d follows entry %d", r.entry.GetIndex(), im.log.last())
		default:
			im.log.all = append(im.log.all[:r.entry.GetIndex()], r.entry)
		}
	}
	return nil
}

// adopt is install for a log on disk: one that has the snapshot's last entry stays.
func (l *log) adopt(s *pb.Snapshot) (replaced bool) {
	at := positionOf(s)
	if at.index <= l.last() && l.all[at.index].GetTerm() == at.term {
		return false
	}
	l.all = append(l.all[:1:1], l.archive.find(s)[1:]...)
	return true
}

// diskReader reads the records of a node's file in order, as they become durable, for the
// invariants. A snapshot that replaces the log stands for the entries behind it.
type diskReader struct {
	frames wal.Reader
	rest   record.Decoder // of the frame at hand
	log    log
	behind []*pb.Entry // of a snapshot, not returned yet
}

// Next is the next durable record, if there is one.
func (d *diskReader) Next(file []byte) (r invariant.Record, ok bool) {
	for len(d.behind) == 0 {
		for !d.rest.More() {
			payload, ok := d.frames.Next(file)
			if !ok {
				return r, false
			}
			d.rest = record.Decode(payload)
		}
		rec, ok := readSaved(&d.rest)
		switch {
		case !ok:
			return r, false
		case rec.state != nil:
			return invariant.Record{Term: rec.state.GetTerm(), Vote: server(rec.state.GetVote())}, true
		case rec.entry != nil:
			d.log.all = append(d.log.all[:rec.entry.GetIndex()], rec.entry)
			d.behind = append(d.behind, rec.entry)
		case d.log.adopt(rec.snapshot):
			d.behind = append(d.behind, d.log.all[1:]...)
		}
	}
	e := d.behind[0]
	d.behind = d.behind[1:]
	return invariant.Record{Index: e.GetIndex(), Term: e.GetTerm(), Command: command(e)}, true
}

// server is the machine of a member; for 0, which names none, it is 0.
func server(id uint64) sim.NodeID {
	if id == 0 {
		return 0
	}
	return sim.Server(int(id))
}
