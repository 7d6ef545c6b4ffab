package recorded

import (
	"cmp"
	"slices"
)

// writtenValues are those of a key, with their lines. Most workloads count upwards, which needs no map.
type writtenValues struct {
	ascending []writtenAt
	others    map[Value]int
}

type writtenAt struct {
	value Value
	line  int
}

// compare sorts natural numbers by value.
func (w writtenAt) compare(v Value) int { return cmp.Or(len(w.value)-len(v), cmp.Compare(w.value, v)) }

// add enters a value, or returns the line that has written it before.
func (w *writtenValues) add(v Value, line int) (before int, again bool) {
	if n := len(w.ascending); n == 0 || w.ascending[n-1].compare(v) < 0 {
		w.ascending = append(w.ascending, writtenAt{v, line})
		return 0, false
	}
	if i, found := slices.BinarySearchFunc(w.ascending, v, writtenAt.compare); found {
		return w.ascending[i].line, true
	}
	if w.others == nil {
		w.others = map[Value]int{}
	}
	if before, again = w.others[v]; !again {
		w.others[v] = line
	}
	return before, again
}
