package causal

import (
	"cmp"
	"errors"
	"fmt"

	"distsim/nodes/wal/record"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Stamp orders writes: by Lamport time, then by client. If a write may have influenced another, its
// stamp is lower.
type Stamp struct {
	Time int
	ID   history.ID
}

// compare is negative if a comes before b, and 0 if they are stamps of the same write.
func (a Stamp) compare(b Stamp) int {
	return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.ID.Client, b.ID.Client), cmp.Compare(a.ID.N, b.ID.N))
}

// Update is a write as replicas tell each other.
type Update struct {
	Origin sim.NodeID // the replica that accepted it
	N      int        // its number among the writes of Origin, from 1
	Stamp  Stamp
	After  Vector // what its client had seen
	Op     ops.Op // a put or a delete
}

// String prints the write and its place: c2#7 put(k1,"x") at time 9, n1's 4th after [3 0 1].
func (u *Update) String() string {
	return fmt.Sprintf("%v %v at time %d, write %d of %v, after %v", u.Stamp.ID, u.Op, u.Stamp.Time, u.N, u.Origin, []int(u.After))
}

// encode appends the update's record: the numbers origin, N, time, client, operation and kind, then
// key, value and the vector behind its length.
func (u *Update) encode(b []byte) []byte {
	id := u.Stamp.ID
	for _, n := range [...]int{u.Origin.Ordinal(), u.N, u.Stamp.Time, id.Client, id.N, int(u.Op.Kind)} {
		b = record.AppendInt(b, n)
	}
	b = record.AppendText(record.AppendText(b, u.Op.Key), u.Op.Value)
	b = record.AppendInt(b, len(u.After))
	for _, n := range u.After {
		b = record.AppendInt(b, n)
	}
	return b
}

func decodeUpdate(b []byte) (*Update, error) {
	d := record.Decode(b)
	u := &Update{Origin: sim.Server(d.Int()), N: d.Int()}
	u.Stamp = Stamp{d.Int(), history.ID{Client: d.Int(), N: d.Int()}}
	u.Op = ops.Op{Kind: ops.Kind(d.Int()), Key: d.Text(), Value: d.Text()}
	for range d.Count() {
		u.After = append(u.After, d.Int())
	}
	if !d.End() {
		return nil, errors.New("a frame has a valid checksum but an invalid update")
	}
	return u, nil
}
