//go:build linux && (amd64 || arm64)

package stress

import (
	"slices"
	"testing"
	"time"

	"distsim/sim/simtest/sweep"
)

func bugs(t *testing.T) *Package {
	t.Helper()
	sweep.Only(t)
	return must(Open(t.Context(), "", "./testdata/bugs", time.Minute))(t)
}

// No goroutine stalls between two atomic operations, so this bug is out of reach.
const missed = "TestBugAtomicLimit"

func TestSweepFindsTheBugs(t *testing.T) {
	p := bugs(t)
	tests := newSweep(t, p, "^TestBug", 1, 1).Tests
	if len(tests) != 20 {
		t.Fatalf("there are %d bugs, want 20", len(tests))
	}
	for _, test := range slices.DeleteFunc(tests, func(t Test) bool { return t.Name == missed }) {
		seed, failed := uint64(0), false
		for !failed && seed < 1000 {
			seed++
			failed = must(p.Run(usual.Attempt(test, seed)))(t).Kind != ""
		}
		if t.Logf("%s: %d seeds", test.Name, seed); !failed {
			t.Errorf("%s passes every seed", test.Name)
		}
	}
}

func TestSweepPassesTheFixedTwins(t *testing.T) {
	p := bugs(t)
	from, to := sweep.Few(t, 1, 10_000, 100)
	r := must(newSweep(t, p, "^TestFixed", from, to).Run(t.Context()))(t)
	if r.Count(Pass) != 20 {
		t.Errorf("got %+v, want 20 tests that pass", r)
	}
}
