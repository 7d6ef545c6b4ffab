package events

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"distsim/nodes/wal/record"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// encodeCommand is an append as it stands in the log.
func encodeCommand(m *Request) []byte {
	b := appendID(nil, m.ID)
	b = record.AppendText(b, m.Op.Stream)
	b = record.AppendInt(b, int(m.Op.Expect-ops.AnyVersion)) // from 0
	b = record.AppendInt(b, len(m.Op.Data))
	for _, data := range m.Op.Data {
		b = record.AppendText(b, data)
	}
	return b
}

func decodeCommand(b []byte) (m Request, err error) {
	d := record.Decode(b)
	m.ID = decodeID(&d)
	m.Op = ops.EventOp{Kind: ops.AppendEvents, Stream: d.Text(), Expect: ops.Expected(d.Int()) + ops.AnyVersion}
	for range d.Count() {
		m.Op.Data = append(m.Op.Data, d.Text())
	}
	return m, complete(&d)
}

func appendID(b []byte, id history.ID) []byte {
	return record.AppendInt(record.AppendInt(b, id.Client), id.N)
}

func decodeID(d *record.Decoder) history.ID { return history.ID{Client: d.Int(), N: d.Int()} }

// complete is an error if bytes are missing or left over.
func complete(d *record.Decoder) error {
	if !d.End() {
		return errors.New("events: cannot decode a command or snapshot")
	}
	return nil
}

// Snapshot captures the state. Events never change, so they are shared, not copied.
func (s *Store) Snapshot() (encode func() []byte) {
	then, answered := *s, maps.Clone(s.answered)
	return func() []byte {
		b := record.AppendInt(record.AppendUint(nil, then.hash), int(then.last()))
		for at := int64(1); at <= then.last(); at++ {
			e := then.at(at)
			b = record.AppendText(record.AppendText(b, e.Stream), e.Data)
		}
		b = record.AppendInt(b, len(answered))
		for _, id := range slices.SortedFunc(maps.Keys(answered), byID) {
			a := answered[id]
			b = record.AppendBool(appendID(b, id), a.Conflict)
			b = record.AppendInt(record.AppendInt(b, int(a.Version)), int(a.Position))
		}
		return b
	}
}

// Restore replaces the state by a snapshot's, which is a later one: events stay in the segments that have
// them.
func (s *Store) Restore(snapshot []byte) error {
	later, err := decodeSnapshot(snapshot)
	if err != nil {
		return err
	}
	if !s.segments.Opened() {
		*s = *later
		return nil
	}
	return s.advance(later)
}

func decodeSnapshot(snapshot []byte) (*Store, error) {
	fresh, d := NewStore(), record.Decode(snapshot)
	fresh.hash = d.Uint()
	for range d.Count() {
		stream, data := d.Text(), d.Text()
		version := int64(len(fresh.streams[stream])) + 1
		fresh.keep(ops.Event{Position: fresh.last() + 1, Stream: stream, Version: version, Data: data})
	}
	for range d.Count() {
		id := decodeID(&d)
		fresh.answered[id] = ops.EventAnswer{Conflict: d.Bool(), Version: int64(d.Int()), Position: int64(d.Int())}
	}
	return fresh, complete(&d)
}

func byID(a, b history.ID) int {
	return cmp.Or(cmp.Compare(a.Client, b.Client), cmp.Compare(a.N, b.N))
}
