package safety

import (
	"cmp"
	"slices"
)

// Range is the times, both included, of the ids that one holder of a worker id has issued.
type Range[H comparable] struct {
	Holder   H
	From, To int64
}

// Ranges is the rule for time-based ids: the holders of one worker id use disjoint ranges of time. Otherwise
// only chance keeps their ids apart. The zero value is a worker id that has not been used.
type Ranges[H comparable] struct {
	sorted []*Range[H] // disjoint
	of     map[H]*Range[H]
}

// Use extends the range of a holder to a time, and returns it. If it would then overlap the range of another
// holder, Use returns that one too, and changes nothing.
func (r *Ranges[H]) Use(holder H, time int64) (own Range[H], other *Range[H]) {
	known := r.of[holder]
	own = Range[H]{holder, time, time}
	if known != nil {
		own.From, own.To = min(known.From, time), max(known.To, time)
	}
	i, _ := slices.BinarySearchFunc(r.sorted, own.From, func(x *Range[H], from int64) int { return cmp.Compare(x.To, from) })
	for _, x := range r.sorted[i:min(i+2, len(r.sorted))] { // one of them may be its own
		if x != known && x.From <= own.To {
			return own, x
		}
	}
	if known == nil {
		known = r.insert(i, holder)
	}
	*known = own
	return own, nil
}

func (r *Ranges[H]) insert(i int, holder H) *Range[H] {
	if r.of == nil {
		r.of = map[H]*Range[H]{}
	}
	r.of[holder] = new(Range[H])
	r.sorted = slices.Insert(r.sorted, i, r.of[holder])
	return r.of[holder]
}
