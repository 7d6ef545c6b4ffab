package shard

import (
	"cmp"
	"fmt"
)

// Range is the keys from From on, in lexicographic order, and before End.
type Range struct{ From, End string } // no End: to the last key

// has reports whether a key is in the range.
func (r Range) has(key string) bool { return r.From <= key && (r.End == "" || key < r.End) }

// overlaps reports whether two ranges have keys in common.
func (r Range) overlaps(o Range) bool {
	return (o.End == "" || r.From < o.End) && (r.End == "" || o.From < r.End)
}

// String prints the range as an interval.
func (r Range) String() string {
	return fmt.Sprintf("[%s, %s)", cmp.Or(r.From, "…"), cmp.Or(r.End, "…"))
}

// Epoch counts the changes of a shard, from 1. Of all shards that have ever held a key, the one
// with the highest epoch is the latest.
type Epoch uint64

// Shard is a range of keys and the group that owns it.
type Shard struct {
	ID int // from 1; never given twice
	Range
	Epoch Epoch
	Group int // the owner, from 1
	To    int // the group that it moves to; 0: it stays
}

// String prints shard 2 [k1, k5) at epoch 3.
func (s Shard) String() string { return fmt.Sprintf("shard %d %v at epoch %d", s.ID, s.Range, s.Epoch) }
