package checker

import (
	"hash/maphash"
	"reflect"
	"slices"
)

// deadEnd is a point of a search from which no order exists.
type deadEnd struct {
	state  any
	window []int32 // the answered operations that can come next
	used   *use    // the doubtful ones that have a place
	bits   uint64  // their signature, which rules out most entries of a long list at once
}

// deadEnds is a cache: a missing entry costs time, and changes no verdict.
type deadEnds struct {
	hashed  bool // the states have a hash
	seed    maphash.Seed
	byKey   map[uint64][]deadEnd
	block   []int32 // memory for windows
	count   int
	numbers int   // in all windows
	cleaned int32 // how far the search was when old entries were last dropped
}

// These bound the memory of the cache.
const (
	mostDeadEnds   = 1 << 19
	mostDeadWindow = 1 << 25 // numbers in all windows
	deadEndSpan    = 4096    // operations behind the search for which entries are kept
)

func (d *descent) deadEndKey(state int32, window []int32) (key uint64) {
	if d.dead.hashed {
		key = d.slots.hash(state, d.dead.seed)
	}
	for _, i := range window {
		key = key*1099511628211 ^ uint64(i)
	}
	return key
}

// store copies a window. Many share one block, which spares an allocation for each.
func (e *deadEnds) store(window []int32) []int32 {
	const largest = 1024
	if cap(e.block)-len(e.block) < len(window) {
		e.block = make([]int32, 0, max(len(window), min(2*cap(e.block), largest)))
	}
	e.block = append(e.block, window...)
	return e.block[len(e.block)-len(window):]
}

// advance drops the entries that the search has left far behind, so that a long history does not
// fill the cache. first is its first pending operation.
func (e *deadEnds) advance(first int32) {
	if first < e.cleaned+deadEndSpan {
		return
	}
	e.cleaned = first
	for key, list := range e.byKey {
		e.byKey[key] = slices.DeleteFunc(list, func(end deadEnd) bool {
			old := end.window[len(end.window)-1] < first-deadEndSpan
			if old {
				e.count, e.numbers = e.count-1, e.numbers-len(end.window)
			}
			return old
		})
		if len(e.byKey[key]) == 0 {
			delete(e.byKey, key)
		}
	}
}

// markDead records that no order exists from here.
func (d *descent) markDead(state int32) {
	e := &d.dead
	if e.count >= mostDeadEnds || e.numbers >= mostDeadWindow {
		return
	}
	if e.byKey == nil {
		e.byKey = map[uint64][]deadEnd{}
	}
	window, _ := d.candidates()
	key := d.deadEndKey(state, window)
	e.byKey[key] = append(e.byKey[key], deadEnd{d.slots.get(state), e.store(window), d.lastUse(), d.lastUse().signature()})
	e.count, e.numbers = e.count+1, e.numbers+len(window)
}

// isDead reports whether it is known that no order exists from here: with the same or more
// doubtful operations to use there was none.
func (d *descent) isDead(state int32) bool {
	if d.dead.count == 0 {
		return false
	}
	window, _ := d.candidates()
	ends, unplaced := d.dead.byKey[d.deadEndKey(state, window)], ^d.lastUse().signature()
	for i := len(ends) - 1; i >= 0; i-- { // the latest are the most alike
		d.compared++
		if end := &ends[i]; end.bits&unplaced == 0 && slices.Equal(end.window, window) && d.allPlaced(end.used) && d.slots.equalTo(end.state, state) {
			return true
		}
	}
	return false
}

// hasher is the specification's hash, or one for states that are plain values.
func (s completeSpec) hasher() func(any) uint64 {
	switch {
	case s.Hash != nil:
		return s.Hash
	case plain(s.types.state):
		seed := maphash.MakeSeed()
		return func(state any) uint64 { return maphash.Comparable(seed, state) }
	}
	return func(any) uint64 { return 0 }
}

// plain reports whether values of a type can always be compared with ==.
func plain(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Interface:
		return false
	case reflect.Array:
		return plain(t.Elem())
	case reflect.Struct:
		for i := range t.NumField() {
			if !plain(t.Field(i).Type) {
				return false
			}
		}
	}
	return t.Comparable()
}
