package log

import (
	"slices"
	"testing"
)

// logOf makes a log of the given terms: logOf(1, 1, 3) has entries 1 … 3.
func logOf(terms ...Term) Log {
	l := New()
	l.Append(run(1, terms...)...)
	return l
}

// run is consecutive entries from an index on.
func run(from Index, terms ...Term) []Entry {
	var out []Entry
	for i, t := range terms {
		out = append(out, Entry{Index: from + Index(i), Term: t, Command: []byte{byte(t), byte(i)}})
	}
	return out
}

func (l *Log) terms() (out []Term) {
	for _, e := range l.From(l.First(), int(l.Last())) {
		out = append(out, e.Term)
	}
	return out
}

func TestMerge(t *testing.T) {
	for _, c := range []struct {
		what    string
		log     []Term
		entries []Entry
		want    []Term
		cut     Index
	}{
		{"a heartbeat changes nothing", []Term{1, 1}, nil, []Term{1, 1}, 0},
		{"new entries are appended", []Term{1}, run(2, 2, 2), []Term{1, 2, 2}, 0},
		{"known entries stay, with those after them", []Term{1, 1, 1}, run(1, 1), []Term{1, 1, 1}, 0},
		{"an overlap adds what is new", []Term{1, 1}, run(2, 1, 2), []Term{1, 1, 2}, 0},
		{"a conflict goes, with all after it", []Term{1, 2, 2, 2}, run(2, 3), []Term{1, 3}, 2},
		{"entries before the conflict stay", []Term{1, 1, 2, 2}, run(2, 1, 3), []Term{1, 1, 3}, 3},
	} {
		l := logOf(c.log...)
		if cut := l.Merge(c.entries); cut != c.cut || !slices.Equal(l.terms(), c.want) {
			t.Errorf("%s: got %v cut at %d, want %v cut at %d", c.what, l.terms(), cut, c.want, c.cut)
		}
	}
}

func TestSentEntriesNeverChange(t *testing.T) {
	l := logOf(1, 1, 1, 1)
	sent := l.From(2, 10)
	l.Merge(run(3, 2, 2, 2))
	l.Append(run(6, 2, 2)...)
	if sent[0].Term != 1 || sent[1].Term != 1 || sent[2].Term != 1 || len(sent) != 3 {
		t.Errorf("a conflict changed a message that was sent before it: %v", sent)
	}
	if got, want := l.terms(), []Term{1, 1, 2, 2, 2, 2, 2}; !slices.Equal(got, want) {
		t.Errorf("log is %v, want %v", got, want)
	}
}

func TestNewerThan(t *testing.T) {
	l := logOf(1, 2, 2)
	for _, c := range []struct {
		term Term
		last Index
		want bool
	}{{2, 3, false}, {2, 4, false}, {2, 2, true}, {3, 1, false}, {1, 9, true}, {0, 0, true}} {
		if got := l.NewerThan(c.term, c.last); got != c.want {
			t.Errorf("a log ending at 3 (term 2) newer than one ending at %d (term %d): %v, want %v", c.last, c.term, got, c.want)
		}
	}
}

// A compacted log answers as a whole one does, from its first entry on.
func TestCompactedLogs(t *testing.T) {
	whole, l := logOf(1, 1, 2, 3, 3), logOf(1, 1, 2, 3, 3)
	l.Compact(3)
	if l.First() != 4 || l.Last() != 5 || l.Term(3) != 2 || l.LastTerm() != 3 || !slices.Equal(l.terms(), []Term{3, 3}) {
		t.Fatalf("entries %d to %d, with terms %v after term %d", l.First(), l.Last(), l.terms(), l.Term(3))
	}
	for i := Index(3); i <= 7; i++ {
		for term := Term(1); term <= 4; term++ {
			if l.Has(i, term) != whole.Has(i, term) || l.NewerThan(term, i) != whole.NewerThan(term, i) {
				t.Errorf("entry %d of term %d: %v and %v, want %v and %v", i, term,
					l.Has(i, term), l.NewerThan(term, i), whole.Has(i, term), whole.NewerThan(term, i))
			}
		}
	}
	if got := l.From(5, 9); len(got) != 1 || got[0].Index != 5 {
		t.Errorf("from 5 on: %v", got)
	}
	if cut := l.Merge(run(2, 1, 2, 3, 4)); cut != 5 || !slices.Equal(l.terms(), []Term{3, 4}) {
		t.Errorf("entries 2 to 5 of a log that differs at 5: cut at %d, terms %v", cut, l.terms())
	}
	if l.Compact(5); l.First() != 6 || l.Last() != 5 || l.LastTerm() != 4 || len(l.Unsaved()) != 0 {
		t.Errorf("without entries: first %d, last %d of term %d", l.First(), l.Last(), l.LastTerm())
	}
}

func TestCompactingLeavesMessagesAlone(t *testing.T) {
	l := logOf(1, 1, 1)
	sent := l.From(1, 3)
	l.Compact(2)
	l.Append(run(4, 2)...)
	if sent[1].Command == nil || sent[2].Index != 3 {
		t.Errorf("the message is now %v", sent)
	}
}

func TestBackOffInACompactedLog(t *testing.T) {
	l := logOf(1, 1, 2, 2, 4)
	l.Compact(3)
	for _, c := range []struct {
		what  string
		term  Term
		first Index
		want  Index
	}{
		{"its log is short", 0, 2, 2},
		{"the term of the last compacted entry", 2, 3, 5},
		{"a term that may have been compacted", 1, 2, 2},
		{"a term the log lacks", 3, 4, 4},
	} {
		if got := l.BackOff(c.term, c.first); got != c.want {
			t.Errorf("%s: next is %d, want %d", c.what, got, c.want)
		}
	}
}

func TestLogRestartsAfterASnapshot(t *testing.T) {
	l := logOf(1, 1, 2)
	l.Restart(7, 3)
	if cuts, at := l.Cuts(); cuts != 1 || at != 1 || l.Last() != 7 || len(l.Unsaved()) != 0 {
		t.Errorf("cut %d times, last at %d; the log ends at %d", cuts, at, l.Last())
	}
	if l.Append(run(8, 3, 4)...); l.First() != 8 || l.Last() != 9 || !l.Has(7, 3) || len(l.Unsaved()) != 2 {
		t.Errorf("entries %d to %d, %d of them unsaved", l.First(), l.Last(), len(l.Unsaved()))
	}
}
