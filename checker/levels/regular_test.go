package levels

import (
	"testing"

	"distsim/checker"
	"distsim/internal/dev/testlevel"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// isRegular is the definition: no get returned a version that was over before another write began,
// which was acknowledged before the get.
func isRegular(h []history.Op) bool {
	for get, o := range h {
		if kindOf(o) != ops.Get || o.Outcome != history.OK {
			continue
		}
		fine := false
		for _, v := range sourcesOf(h, get) {
			overtaken := false
			for _, w := range h {
				if kindOf(w) != ops.Get && keyOf(w) == keyOf(o) && w.Outcome == history.OK && w.Returned < o.Invoked {
					overtaken = overtaken || v < 0 || h[v].Outcome == history.OK && h[v].Returned < w.Invoked
				}
			}
			fine = fine || !overtaken
		}
		if !fine {
			return false
		}
	}
	return true
}

func TestRegularAgreesWithItsDefinition(t *testing.T) {
	held := 0
	seeds := testlevel.Size(2000, 20_000)
	for seed := range uint64(seeds) {
		h := weak(seed, 4, 8, ops.Get, ops.Put, ops.Get, ops.Delete)
		r, err := JudgeRegular(h)
		if err != nil {
			t.Fatal(err)
		}
		if want := isRegular(h); want != (r.Verdict == checker.Holds) {
			t.Fatalf("seed %d: %v, by definition %v: %s\n%v", seed, r.Verdict, want, r.Detail, h)
		}
		if r.Verdict == checker.Holds {
			held++
		}
	}
	if held < seeds/10 || held > seeds*9/10 {
		t.Errorf("of %d histories %d are regular", seeds, held)
	}
}
