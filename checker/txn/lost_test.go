package txn_test

import (
	"strings"
	"testing"

	"distsim/checker/txn"
	"distsim/internal/describe/story"
)

func TestAMissingAppendComesFirst(t *testing.T) {
	for _, c := range []struct {
		history          []string
		headline, detail string
	}{
		{[]string{"append x 1, append y 1", "then: append x 2, append y 2", "then: r x [1 2], r y [2]"},
			"Lost write (G0): no read has c1#1's append",
			"G0: c1#1 committed its append of 1 to y, but c3#1 later read y=[2], and no read has it; "},
		{[]string{"append x 1", "then: r x"},
			"Lost write or stale read (G-single-realtime) of c1#1",
			"G-single-realtime: c1#1 committed its append of 1 to x, but c2#1 later read x=nil"},
		{[]string{"append x 1", "then: r x", "then: r x [1]"}, // it is not lost
			"Stale read", "G-single-realtime: c2#1 read x and missed the 1 that c1#1 appended"},
		{[]string{"append x 1, append y 1", "r x, r y [1]"}, // no read has come later
			"Read skew", "G-single: c2#1 read x and missed"},
		{[]string{"r x, append y 1", "r y, append x 1", "then: r x"}, // the cycle does not need the later read
			"Write skew", "G2-item: c"},
		{[]string{"append x 1, append y 1", "append x 2, append y 2", "r x [1 2], r y [2]"},
			"Partial commit (G0): no read has a part of c1#1", "G0: c3#1 read the 1 that c1#1 appended to x, but not the 1 that it appended to y, and no read has that; "},
		{[]string{"append x 1, append y 1", "append x 2, append y 2, r y [2]", "then: r x [1 2]"}, // y may be [2 1] in the end
			"G0: no order of the writes of", "G0: c"},
	} {
		r := mustCheck(t, parse(c.history...)).Result(txn.StrictSerializable)
		if headline := story.OfResult(r).Headline; !strings.HasPrefix(headline, c.headline) || !strings.HasPrefix(r.Detail, c.detail) {
			t.Errorf("%q:\ngot  %s\n     %s\nwant %s\n     %s", c.history, headline, r.Detail, c.headline, c.detail)
		}
	}
}

func TestAnOrderThatNoReadShowsIsMarked(t *testing.T) {
	r := mustCheck(t, parse("append x 1, append y 1", "append x 2, append y 2", "r x [1 2], r y [2]")).Result(txn.StrictSerializable)
	if want := "c2#1 appended 2 to y, and the 1 of c1#1 could only follow it, since no read has that"; !strings.Contains(r.Detail, want) {
		t.Errorf("got %s\nwant in it: %s", r.Detail, want)
	}
}
