package checker_test

import (
	"testing"

	"distsim/checker"
	"distsim/sim/history"
	. "distsim/testdata/generators/histories"
)

// One process does one thing after the other, also where its clock is coarse. Everything else
// that touches is concurrent.
func TestProcessesThatGoOnAtOneInstant(t *testing.T) {
	for _, c := range []struct {
		name string
		want checker.Verdict
		h    []history.Op
	}{
		{"writes and does not see it", checker.Violated, []history.Op{Done(1, 1, 1, 2, Put("a"), Ok()), Done(1, 2, 2, 3, Get(), Nil())}},
		{"writes and sees it", checker.Holds, []history.Op{Done(1, 1, 1, 2, Put("a"), Ok()), Done(1, 2, 2, 3, Get(), Saw("a"))}},
		{"all in no time", checker.Violated, []history.Op{
			Done(1, 1, 5, 5, Put("a"), Ok()), Done(1, 2, 5, 5, Put("b"), Ok()), Done(1, 3, 5, 5, Get(), Saw("a"))}},
		{"another touches", checker.Holds, []history.Op{
			Done(1, 1, 1, 2, Put("a"), Ok()), Done(1, 2, 2, 3, Get(), Saw("a")), Done(2, 1, 2, 4, Get(), Nil())}},
		{"two go on, and one reads what was there before", checker.Holds, []history.Op{
			Done(1, 1, 1, 2, Put("a"), Ok()), Done(1, 2, 2, 3, Get(), Saw("a")), Done(2, 1, 1, 2, Get(), Nil()), Done(2, 2, 2, 3, Get(), Nil())}},
		{"two go on, and each reads what was there before", checker.Unknown, []history.Op{
			Done(1, 1, 1, 2, On("k1", Put("a")), Ok()), Done(1, 2, 2, 3, On("k2", Get()), Nil()),
			Done(2, 1, 1, 2, On("k2", Put("b")), Ok()), Done(2, 2, 2, 3, On("k1", Get()), Nil())}},
		{"two go on, and one is wrong anyway", checker.Violated, []history.Op{
			Done(1, 1, 1, 2, Put("a"), Ok()), Done(1, 2, 2, 3, Get(), Saw("a")), Done(2, 1, 1, 2, Get(), Nil()), Done(2, 2, 2, 3, Get(), Saw("b"))}},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := checker.Merge(judge(t, c.h, 0))
			if r.Verdict != c.want {
				t.Errorf("%v, want %v: %s", r.Verdict, c.want, r.Detail)
			}
			for _, o := range r.Ops {
				if o.Invoked > 5 {
					t.Errorf("%v has times that the history does not have: %d to %d", o, o.Invoked, o.Returned)
				}
			}
		})
	}
}
