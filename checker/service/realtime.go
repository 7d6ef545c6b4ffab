package service

import (
	"sort"

	"distsim/sim/history"
)

// seen is a value that an operation has shown, such as a token.
type seen[V any] struct {
	value V
	op    *history.Op
}

// timeline has, for each group, the values that were the largest so far when their operations completed.
type timeline[Group comparable, V any] struct {
	less    func(a, b V) bool
	records map[Group][]seen[V]
}

func newTimeline[Group comparable, V any](less func(a, b V) bool) timeline[Group, V] {
	return timeline[Group, V]{less, map[Group][]seen[V]{}}
}

// before returns the largest value of a group among the operations that completed before another began.
func (t timeline[Group, V]) before(group Group, o *history.Op) (largest seen[V], ok bool) {
	records := t.records[group]
	n := sort.Search(len(records), func(i int) bool { return records[i].op.Returned >= o.Invoked })
	if n == 0 {
		return largest, false
	}
	return records[n-1], true
}

// add enters a value, and returns the largest before its operation. Operations must be added in the order of their completion.
func (t timeline[Group, V]) add(group Group, x seen[V]) (before seen[V], ok bool) {
	before, ok = t.before(group, x.op)
	if records := t.records[group]; len(records) == 0 || t.less(records[len(records)-1].value, x.value) {
		t.records[group] = append(records, x)
	}
	return before, ok
}
