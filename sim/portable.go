package sim

import (
	"encoding/binary"
	"errors"
)

// MarshalBinary packs a field for another process.
func (f Field) MarshalBinary() ([]byte, error) {
	b := binary.AppendVarint([]byte{byte(f.kind)}, f.Int)
	b = binary.AppendUvarint(b, uint64(len(f.Name)))
	return append(append(b, f.Name...), f.Text...), nil
}

// UnmarshalBinary unpacks a field.
func (f *Field) UnmarshalBinary(b []byte) error {
	if len(b) == 0 {
		return errors.New("sim: an empty field")
	}
	kind, b := b[0], b[1:]
	x, n := binary.Varint(b)
	if n <= 0 {
		return errors.New("sim: a field without its number")
	}
	b = b[n:]
	length, n := binary.Uvarint(b)
	if n <= 0 || length > uint64(len(b)-n) {
		return errors.New("sim: a field without its name")
	}
	b = b[n:]
	*f = Field{Name: string(b[:length]), Text: string(b[length:]), Int: x, kind: fieldKind(kind)}
	return nil
}

// TraceOf rebuilds a trace, such as one that another process has sent. It takes the exported fields from of, and adds
// the records, if the original kept any.
func TraceOf(of *Trace, records []Record) *Trace {
	t := &Trace{Names: of.Names, Walls: of.Walls, Struck: of.Struck, Erased: of.Erased, NodeNames: of.NodeNames, Regions: of.Regions, Date: of.Date, Snapshots: of.Snapshots, Packets: of.Packets}
	for _, r := range records {
		t.Add(r)
	}
	t.Hash, t.Len, t.Checkpoints, t.Fingerprint = of.Hash, of.Len, of.Checkpoints, of.Fingerprint
	return t
}

// SetWritten sets the digest that [Trace.Written] returns for the record seq. Use it to copy the digests of the
// original into a trace from [TraceOf].
func (t *Trace) SetWritten(seq, digest uint64) { t.kept.digest(seq, digest) }
