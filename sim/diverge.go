package sim

import (
	"fmt"
	"slices"
)

// Divergence is where two runs of what should be one plan part.
type Divergence struct {
	Same    bool
	Seq     uint64 // first record that differs, when both runs kept their records; else the last record known equal
	Before  uint64 // without records: the runs part in (Seq, Before]
	A, B    *Record
	Message string
}

// Diverge compares two traces: record by record when both kept them, else by
// the running hashes kept every 1,024 records, and by what the flight rings still
// hold. Runs whose records are equal but whose hashes are not part in something
// only the hash covers (disk bytes, operations): then the interval is named.
// Of guests it also compares what they sent, wrote and printed, byte by byte.
func Diverge(a, b *Trace) Divergence {
	if a.Hash == b.Hash && a.Len == b.Len && a.Fingerprint == b.Fingerprint {
		return Divergence{Same: true, Seq: a.Len, Message: "the runs are equal"}
	}
	if a.keep && b.keep {
		if d, found := firstOutput(a, b); found {
			return d
		}
		if d, found := firstRecord(a, b); found {
			return d
		}
	}
	d := Divergence{Before: min(a.Len, b.Len)}
	if a.Len != b.Len { // at the latest where one goes on and the other does not
		d.Before++
	}
	for i := 0; i < min(len(a.Checkpoints), len(b.Checkpoints)); i++ {
		if a.Checkpoints[i] != b.Checkpoints[i] {
			d.Before = uint64(i+1) * checkpointEvery
			break
		}
		d.Seq = uint64(i+1) * checkpointEvery
	}
	if held, found := heldRecord(a, b, d.Seq); found {
		d.A, d.B, d.Message = held.A, held.B, held.Message
		return d
	}
	d.Message = fmt.Sprintf("the runs diverge between records %d and %d", d.Seq+1, d.Before)
	if a.Hash == b.Hash {
		d.Message = "the runs differ only in payloads or views (fingerprint)"
	}
	return d
}

// heldRecord is the first record after the first n that differs, if both traces still hold those.
func heldRecord(a, b *Trace, n uint64) (Divergence, bool) {
	as, bs := a.after(n), b.after(n)
	for i := range min(len(as), len(bs)) {
		if x, y := &as[i], &bs[i]; !sameCore(a, b, x, y) {
			return differ(a, b, x, y), true
		}
	}
	return Divergence{}, false
}

// after lists the records after the first n, or none if some of them are no longer there.
func (t *Trace) after(n uint64) []Record {
	switch {
	case t.keep:
		return t.Records()[min(n, t.Len):]
	case t.Len > n && t.Len-n <= ringSize && t.page != nil:
		return t.Last(int(t.Len - n))
	}
	return nil
}

func differ(a, b *Trace, x, y *Record) Divergence {
	return Divergence{Seq: x.Seq, A: x, B: y, Message: fmt.Sprintf("record %d differs: %s | %s",
		x.Seq, a.Describe(x), b.Describe(y))}
}

// firstCore is the first record that differs in what the hash covers.
func firstCore(a, b *Trace) (Divergence, bool) {
	as, bs := a.Records(), b.Records()
	n := min(len(as), len(bs))
	for i := range n {
		x, y := &as[i], &bs[i]
		if !sameCore(a, b, x, y) {
			return differ(a, b, x, y), true
		}
	}
	if len(as) != len(bs) {
		return Divergence{Seq: uint64(n) + 1, A: a.At(uint64(n) + 1), B: b.At(uint64(n) + 1),
			Message: fmt.Sprintf("one run ends after record %d", n)}, true
	}
	return Divergence{}, false
}

func firstRecord(a, b *Trace) (Divergence, bool) {
	if d, found := firstCore(a, b); found {
		return d, true
	}
	as, bs := a.Records(), b.Records()
	for i := range as { // then payloads or views do
		if x, y := &as[i], &bs[i]; x.Text != y.Text || !slices.Equal(x.Fields, y.Fields) {
			d := differ(a, b, x, y)
			if x.Text == y.Text {
				d.Message += fmt.Sprintf(" in the view of %v: %v | %v", x.Node, x.Fields, y.Fields)
			}
			return d, true
		}
	}
	return Divergence{}, false
}

// sameCore compares what the hash covers; names by name, as their numbers may differ.
func sameCore(a, b *Trace, x, y *Record) bool {
	cx, cy := x.Core, y.Core
	cx.Type, cy.Type = 0, 0
	return cx == cy && a.NameOf(&x.Core) == b.NameOf(&y.Core)
}

// Describe is a record in one line.
func (t *Trace) Describe(r *Record) string {
	s := fmt.Sprintf("%v %v", r.At, r.Kind)
	if r.Node != 0 {
		s += " " + r.Node.String()
	}
	if r.Peer != 0 {
		arrow := "<"
		if r.Kind == KindSend || r.Kind == KindUnsent {
			arrow = ">"
		}
		s += arrow + r.Peer.String()
	}
	if name := t.NameOf(&r.Core); name != "" {
		s += " " + name
	}
	if r.K != 0 {
		s += fmt.Sprintf(" #%d", r.K)
	}
	if r.Fate != Delivered {
		s += " " + r.Fate.String()
	}
	if r.Text != "" {
		s += " " + r.Text
	}
	return s
}
