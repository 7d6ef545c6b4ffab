package segment

import (
	"encoding/binary"
	"hash/crc32"

	"distsim/nodes/wal/record"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Segment is what a store has applied between two entries of its replicated log.
type Segment struct {
	After, Entry uint64      // the log entries after which it begins and with which it ends
	Hash         uint64      // of the store's state after Entry
	Events       []ops.Event // at consecutive positions
	Answers      []Answer    // to all commands, those without events included
}

// Answer is what a command was answered.
type Answer struct {
	ID     history.ID
	Answer ops.EventAnswer
}

// Index is a segment without the data of its events.
type Index struct {
	after, Entry uint64
	Hash         uint64
	first        int64 // the position of its first event
	Streams      []Stream
	Answers      []Answer

	offsets []int // of the events in the file, by position
}

// Stream is where the events of a stream are.
type Stream struct {
	Name      string
	Positions []int64
}

// encode returns the file of a segment that begins at a position.
func (s *Segment) encode(first int64) (file []byte, x *Index) {
	x = &Index{after: s.After, Entry: s.Entry, Hash: s.Hash, first: first, Answers: s.Answers}
	at := map[string]int{}
	for _, e := range s.Events {
		x.offsets = append(x.offsets, len(file))
		file = appendBlock(file, record.AppendText(record.AppendInt(record.AppendText(nil, e.Stream), int(e.Version)), e.Data))
		i, known := at[e.Stream]
		if !known {
			i = len(x.Streams)
			at[e.Stream], x.Streams = i, append(x.Streams, Stream{Name: e.Stream})
		}
		x.Streams[i].Positions = append(x.Streams[i].Positions, e.Position)
	}
	return binary.LittleEndian.AppendUint32(appendBlock(file, x.encode()), uint32(len(file))), x
}

func (x *Index) encode() []byte {
	b := record.AppendUint(record.AppendUint(record.AppendUint(nil, x.after), x.Entry), x.Hash)
	b = record.AppendInt(record.AppendInt(b, int(x.first)), len(x.offsets))
	for _, at := range x.offsets {
		b = record.AppendInt(b, at)
	}
	b = record.AppendInt(b, len(x.Streams))
	for _, s := range x.Streams {
		b = record.AppendInt(record.AppendText(b, s.Name), len(s.Positions))
		for _, position := range s.Positions {
			b = record.AppendInt(b, int(position))
		}
	}
	b = record.AppendInt(b, len(x.Answers))
	for _, a := range x.Answers {
		b = record.AppendInt(record.AppendInt(b, a.ID.Client), a.ID.N)
		b = record.AppendInt(record.AppendInt(record.AppendBool(b, a.Answer.Conflict), int(a.Answer.Version)), int(a.Answer.Position))
	}
	return b
}

// readIndex finds and decodes the index of a file. It is not ok if the file is no whole segment.
func readIndex(file []byte) (x *Index, ok bool) {
	if len(file) < 4 {
		return nil, false
	}
	b, ok := block(file, int64(binary.LittleEndian.Uint32(file[len(file)-4:])))
	if !ok {
		return nil, false
	}
	d := record.Decode(b)
	x = &Index{after: d.Uint(), Entry: d.Uint(), Hash: d.Uint(), first: int64(d.Int())}
	for range d.Count() {
		x.offsets = append(x.offsets, d.Int())
	}
	for range d.Count() {
		s := Stream{Name: d.Text()}
		for range d.Count() {
			s.Positions = append(s.Positions, int64(d.Int()))
		}
		x.Streams = append(x.Streams, s)
	}
	for range d.Count() {
		x.Answers = append(x.Answers, Answer{history.ID{Client: d.Int(), N: d.Int()},
			ops.EventAnswer{Conflict: d.Bool(), Version: int64(d.Int()), Position: int64(d.Int())}})
	}
	return x, d.End()
}

// last is the position of the latest event up to the end of the segment.
func (x *Index) last() int64 { return x.first + int64(len(x.offsets)) - 1 }

// event decodes the event at a position from the file.
func (x *Index) event(file []byte, position int64) (e ops.Event, ok bool) {
	b, ok := block(file, int64(x.offsets[position-x.first]))
	d := record.Decode(b)
	e = ops.Event{Position: position, Stream: d.Text(), Version: int64(d.Int()), Data: d.Text()}
	return e, ok && d.End()
}

// appendBlock appends a payload behind its length, and its checksum.
func appendBlock(b, payload []byte) []byte {
	return binary.LittleEndian.AppendUint32(record.AppendBytes(b, payload), crc32.ChecksumIEEE(payload))
}

// block is the payload of the block at a place of the file. It is not ok if there is none.
func block(file []byte, at int64) (payload []byte, ok bool) {
	if at >= int64(len(file)) {
		return nil, false
	}
	d := record.Decode(file[at:])
	payload, sum := d.Bytes(), d.Take(4)
	return payload, d.Good() && binary.LittleEndian.Uint32(sum) == crc32.ChecksumIEEE(payload)
}
