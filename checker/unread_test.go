package checker_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"distsim/checker"
	"distsim/sim/history"
)

// queueCall takes an item if it has none. Its id is unique, and no output shows it.
type queueCall struct{ id, item int }

var queueOfNumbers = porcupine.Model{
	Init:  func() any { return []int{} },
	Equal: func(a, b any) bool { return slices.Equal(a.([]int), b.([]int)) },
	Step: func(state, in, out any) (bool, any) {
		items := state.([]int)
		switch {
		case in == "length":
			return out == len(items), items
		case in.(queueCall).item != 0:
			return true, append(slices.Clone(items), in.(queueCall).item)
		case len(items) == 0:
			return out == history.Unknown || out == 0, items
		}
		return out == history.Unknown || out == items[0], items[1:]
	},
}

func TestUnreadWritesHideNoBugOfAQueue(t *testing.T) {
	var start []any
	for i := range 14 {
		start = append(start, queueCall{1000 + i, 100 + i}, history.Unknown)
	}
	start = append(start, queueCall{2000, 1}, true, queueCall{2001, 2}, true, queueCall{id: 2002}, history.Unknown)
	start = append(start, queueCall{id: 2003}, 113, queueCall{id: 2004}, 112, queueCall{id: 2005}, 2)
	for _, c := range []struct {
		name    string
		in, out any
		want    checker.Verdict
	}{
		{"empty", queueCall{id: 3000}, 0, checker.Holds},
		{"an item comes twice", queueCall{id: 3000}, 2, checker.Unknown},
		{"correct, but only with unread items", "length", 9, checker.Unknown},
	} {
		r := mustCheck(t, inTurn(append(start, c.in, c.out)...), queueOfNumbers, 4000, history.Unknown)
		if r.Verdict != c.want || strings.Contains(doubtOf(r), "points to a bug") != (c.want == checker.Unknown) {
			t.Errorf("%s: got %v, want %v: %s", c.name, r.Verdict, c.want, r.Detail)
		}
	}
}

func TestNoBugOfAMapHidesAmongTheUndecided(t *testing.T) {
	model := porcupine.Model{
		Init:  func() any { return map[int]string{} },
		Equal: func(a, b any) bool { return maps.Equal(a.(map[int]string), b.(map[int]string)) },
		Step: func(state, in, out any) (bool, any) {
			values := maps.Clone(state.(map[int]string))
			if in == "get" {
				return out == values[1], state
			}
			values[1] += in.(string)
			return true, values
		},
	}
	var start []any
	all := ""
	for i := range 12 {
		start = append(start, fmt.Sprint(i, ";"), history.Unknown)
		all = fmt.Sprint(i, ";", all)
	}
	for _, last := range []string{all, "11;"} {
		r := mustCheck(t, inTurn(append(start, "get", all, "get", last)...), model, 4000, history.Unknown)
		if correct := last == all; (r.Verdict == checker.Holds) != correct || r.Evidence.Suspect == correct {
			t.Errorf("with the last read %q: %s", last, r.Detail)
		}
	}
}

// Each write of this store raises the revision that a read returns, so the writes that nobody reads matter.
func TestUnreadWritesOfAStoreWithRevisionsAreNotDoubted(t *testing.T) {
	type stored struct{ value, revision int }
	model := porcupine.Model{
		Init: func() any { return stored{} },
		Step: func(state, in, out any) (bool, any) {
			if write, ok := in.(give); ok {
				return true, stored{write.Value, state.(stored).revision + 1}
			}
			return out == state, state
		},
	}
	var pairs []any
	for i := range 24 {
		pairs = append(pairs, give{100 + i}, history.Unknown)
	}
	pairs = append(pairs, "get", stored{123, 3})
	for _, last := range []stored{{123, 3}, {100, 14}} {
		r := mustCheck(t, inTurn(append(pairs, "get", last)...), model, 32_000, history.Unknown)
		if r.Verdict == checker.Violated || doubtOf(r) != "" {
			t.Errorf("with the last read %v: got %s, and the doubt %q", last, r.Detail, doubtOf(r))
		}
	}
}
