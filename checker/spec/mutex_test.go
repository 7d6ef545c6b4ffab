package spec_test

import (
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/sim/history"
	"distsim/testdata/generators/histories"
)

func TestMutex(t *testing.T) {
	at := func(client int, from, to uint64, in spec.MutexOp) history.Op {
		if to == 0 {
			return histories.Doubt(client, 1, from, in)
		}
		return histories.Done(client, 1, from, to, in, spec.Done{})
	}
	for _, c := range []struct {
		name string
		h    []history.Op
		want string // of the violation; "": it holds
	}{
		{"in turns", []history.Op{at(1, 1, 2, spec.Acquire), at(2, 3, 4, spec.Release), at(3, 5, 6, spec.Acquire)}, ""},
		{"two holders", []history.Op{at(1, 1, 2, spec.Acquire), at(2, 3, 4, spec.Acquire)}, "two holders: c2#1 acquire() -> ok was the 2nd acquisition, although only 0 releases"},
		{"a release that nobody heard of", []history.Op{at(1, 1, 2, spec.Acquire), at(2, 3, 0, spec.Release), at(3, 4, 5, spec.Acquire)}, ""},
		{"it can have only one effect", []history.Op{at(1, 1, 2, spec.Acquire), at(2, 3, 0, spec.Release), at(3, 4, 5, spec.Acquire), at(4, 6, 7, spec.Acquire)}, "the 3rd acquisition"},
		{"free already", []history.Op{at(1, 1, 2, spec.Release)}, "release of a free mutex: c1#1 release() -> ok was the 1st release"},
		{"released before it was acquired", []history.Op{at(1, 1, 2, spec.Release), at(2, 3, 4, spec.Acquire)}, "release of a free mutex"},
	} {
		results, err := checker.Linearizable(c.h, spec.Mutex(), 0)
		if err != nil {
			t.Fatal(err)
		}
		if r := results[0]; (r.Verdict == checker.Holds) != (c.want == "") || !strings.Contains(r.Detail, c.want) {
			t.Errorf("%s: %v: %s; want %q", c.name, r.Verdict, r.Detail, c.want)
		}
	}
}
