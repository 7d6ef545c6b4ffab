package eventual

import (
	"errors"
	"hash/fnv"
	"math/bits"

	"distsim/nodes/wal/record"
)

// errNoRow is about bytes that no row was encoded to.
var errNoRow = errors.New("a frame has a valid checksum but an invalid record")

func appendName(b []byte, n Name) []byte {
	return record.AppendText(record.AppendText(b, n.Key), n.Field)
}

func decodeName(d *record.Decoder) Name { return Name{d.Text(), d.Text()} }

func appendDot(b []byte, d Dot) []byte { return record.AppendInt(record.AppendInt(b, d.Process), d.N) }

func decodeDot(d *record.Decoder) Dot { return Dot{d.Int(), d.Int()} }

func appendCell(b []byte, c Cell) []byte {
	b = record.AppendInt(b, len(c.Versions))
	for _, v := range c.Versions {
		b = record.AppendInt(record.AppendUint(appendDot(b, v.Dot), uint64(v.Stamp.Time)), v.Stamp.Count)
		b = record.AppendBool(record.AppendText(b, v.Value), v.Deleted)
	}
	b = record.AppendInt(b, len(c.Seen))
	for _, seen := range c.Seen {
		b = appendDot(b, seen)
	}
	return b
}

func decodeCell(d *record.Decoder) (c Cell) {
	for range d.Count() {
		v := Version{Dot: decodeDot(d), Stamp: Stamp{int64(d.Uint()), d.Int()}}
		v.Value, v.Deleted = d.Text(), d.Bool()
		c.Versions = append(c.Versions, v)
	}
	for range d.Count() {
		c.Seen = append(c.Seen, decodeDot(d))
	}
	return c
}

// fingerprint is a hash of a row that is equal on all replicas which know the same of it.
func fingerprint(n Name, c Cell) uint64 { return hash(appendCell(appendName(nil, n), c)) }

// hash is FNV-1a, and a multiplication that spreads the last bytes over all bits.
func hash(b []byte) uint64 {
	h := fnv.New64a()
	h.Write(b)
	hi, lo := bits.Mul64(h.Sum64()^0x9e3779b97f4a7c15, 0xd1342543de82ef95)
	return hi ^ lo
}
