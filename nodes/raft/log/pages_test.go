package log

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// A log of several pages reads like one slice, and what it has handed out never changes.
func TestPagesReadLikeOneSlice(t *testing.T) {
	same := func(a, b Entry) bool { return a.Index == b.Index && a.Term == b.Term }
	rapid.Check(t, func(t *rapid.T) {
		l, model := New(), []Entry{{}}
		var got, want [][]Entry
		nearEdge := func(what string) int {
			return max(0, rapid.IntRange(0, 2).Draw(t, what+" pages")*pageSize+rapid.IntRange(-2, 2).Draw(t, what))
		}
		index := func(what string) Index { return min(l.First()-1+Index(nearEdge(what)), l.Last()) }
		for term := Term(1); term <= 8; term++ {
			last := index("kept")
			l.Truncate(last)
			model = model[:last+1]
			for range nearEdge("added") {
				model = append(model, Entry{Index: Index(len(model)), Term: term})
			}
			l.Append(model[last+1:]...)
			if term%3 == 0 {
				l.Compact(index("compacted"))
			}
			from, n := index("from")+1, nearEdge("n")
			got, want = append(got, l.From(from, n)), append(want, slices.Clone(upTo(model[from:], n)))
			if end := model[len(model)-1]; l.Last() != end.Index || l.LastTerm() != end.Term {
				t.Fatalf("the log ends at %d (term %d), want %v", l.Last(), l.LastTerm(), end)
			}
		}
		for i := range got {
			if !slices.EqualFunc(got[i], want[i], same) {
				t.Fatalf("read %d: got %v, want %v", i, got[i], want[i])
			}
		}
	})
}
