package spec

import "sort"

// intervals are the operations that write one value, or those that read it, by invocation.
type intervals struct {
	asked []uint64
	over  []uint64 // by when this one and all before it had ended
}

// intervalsOf returns the entry of a value, which it creates if there is none.
func intervalsOf(index map[sight]*intervals, s sight) *intervals {
	s = s.class()
	if index[s] == nil {
		index[s] = &intervals{}
	}
	return index[s]
}

func (w *intervals) add(asked, over uint64) {
	if n := len(w.over); n > 0 {
		over = max(over, w.over[n-1])
	}
	w.asked, w.over = append(w.asked, asked), append(w.over, over)
}

// until is when those that were asked for by a moment had all ended; false if there are none.
func (w *intervals) until(at uint64) (over uint64, ok bool) {
	n := sort.Search(len(w.asked), func(i int) bool { return w.asked[i] > at })
	if n == 0 {
		return 0, false
	}
	return w.over[n-1], true
}

// firstOpenAt is the first invocation of those that had not ended before a moment; false if there
// are none, or w is nil.
func (w *intervals) firstOpenAt(at uint64) (asked uint64, ok bool) {
	if w == nil {
		return 0, false
	}
	n := sort.Search(len(w.over), func(i int) bool { return w.over[i] >= at })
	if n == len(w.over) {
		return 0, false
	}
	return w.asked[n], true
}

// class maps an absent key and "" to the same sight, as some services do not tell them apart.
func (s sight) class() sight {
	if s.kind != present || s.value == "" {
		return sight{}
	}
	return s
}

// leaves is what a read sees right after a write or a delete.
func (d *deed) leaves() sight {
	if d.effect == clears {
		return sight{kind: missing}
	}
	return sight{present, d.value}
}
