package checker_test

import (
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strconv"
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
		case in == "has 50":
			return out == slices.Contains(items, 50), items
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
	take, add := queueCall{id: 3000}, queueCall{3001, 50}
	dropsWhenFull := queueOfNumbers
	dropsWhenFull.Step = func(state, in, out any) (bool, any) {
		if in == add && len(state.([]int)) >= 9 {
			return true, state
		}
		return queueOfNumbers.Step(state, in, out)
	}
	for _, c := range []struct {
		name  string
		model porcupine.Model
		rest  []any
		legal bool
	}{
		{"empty", queueOfNumbers, []any{take, 0}, true},
		{"an item comes twice", queueOfNumbers, []any{take, 2}, false},
		{"an item comes twice, after a length", queueOfNumbers, []any{"length", 0, take, 2}, false},
		{"a length that counts unread items", queueOfNumbers, []any{"length", 9}, true},
		{"a length that only a later item could explain", queueOfNumbers, []any{"length", 13, add, history.Unknown}, false},
		{"a lost item", queueOfNumbers, []any{add, true, "has 50", false}, false},
		{"an item for which unread ones have left no room", dropsWhenFull, []any{add, true, "has 50", false}, true},
	} {
		r := mustCheck(t, inTurn(slices.Concat(start, c.rest)...), c.model, 4000, history.Unknown)
		if (r.Verdict == checker.Holds) != c.legal || strings.Contains(doubtOf(r), "points to a bug") == c.legal {
			t.Errorf("%s: got %v: %s", c.name, r.Verdict, r.Detail)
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

// Each list gets many pushes of unknown outcome, of which only a few take effect.
func TestPrintedListsAreDecided(t *testing.T) {
	for name, push := range map[string]func([]int, int) []int{
		"append":  func(list []int, x int) []int { return append(list, x) },
		"prepend": func(list []int, x int) []int { return append([]int{x}, list...) },
		"sorted":  func(list []int, x int) []int { return slices.Sorted(slices.Values(append(list, x))) },
	} {
		model := porcupine.Model{
			Init: func() any { return "[]" },
			Step: func(state, in, out any) (bool, any) {
				if in == "list" {
					return out == state, state
				}
				var list []int
				for _, word := range strings.Fields(strings.Trim(state.(string), "[]")) {
					x, _ := strconv.Atoi(word)
					list = append(list, x)
				}
				return true, fmt.Sprint(push(list, in.(give).Value))
			},
		}
		var pairs []any
		for i := range 24 {
			pairs = append(pairs, give{100 + i}, history.Unknown)
		}
		list := push(push(push(push(nil, 123), 120), 111), 122)
		pairs = append(pairs, "list", fmt.Sprint(list))
		if r := mustCheck(t, inTurn(pairs...), model, 4000, history.Unknown); r.Verdict != checker.Holds || doubtOf(r) != "" {
			t.Errorf("%s: got %s, and the doubt %q", name, r.Detail, doubtOf(r))
		}
		if r := mustCheck(t, inTurn(append(pairs, "list", "[111]")...), model, 4000, history.Unknown); r.Verdict != checker.Violated && !r.Evidence.Suspect {
			t.Errorf("%s, which loses entries: got %s", name, r.Detail)
		}
	}
}

// The search gives up on these correct histories, whose outputs do not begin with the earlier states.
func TestAListOfAnotherFormIsNotDoubted(t *testing.T) {
	for name, c := range map[string]struct {
		push func(list, x string) string
		show func(list string) any
	}{
		"prepend": {func(list, x string) string { return x + list }, func(list string) any { return list }},
		"digest":  {func(list, x string) string { return list + x }, func(list string) any { return crc32.ChecksumIEEE([]byte(list)) }},
	} {
		model := porcupine.Model{
			Init: func() any { return "" },
			Step: func(state, in, out any) (bool, any) {
				if in == "list" {
					return out == c.show(state.(string)), state
				}
				return true, c.push(state.(string), in.(string))
			},
		}
		var pairs []any
		list := ""
		for i := range 12 {
			pairs = append(pairs, string(rune('a'+i)), history.Unknown)
			list = c.push(list, string(rune('l'-i)))
		}
		r := mustCheck(t, inTurn(append(pairs, "list", c.show(list))...), model, 4000, history.Unknown)
		if r.Verdict != checker.Unknown || doubtOf(r) != "" {
			t.Errorf("%s: got %s, and the doubt %q; want an undecided history without one", name, r.Detail, doubtOf(r))
		}
	}
}
