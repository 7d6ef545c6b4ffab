package failure

import (
	"slices"
	"testing"

	"distsim/internal/hunt/engine"
)

// However many runs fail, and with however many causes, a bounded number is shrunk and drawn.
func TestRepresentatives(t *testing.T) {
	for _, tt := range []struct {
		failures, causes, want int
		says                   string
	}{
		{0, 0, 0, ""},
		{3, 3, 3, ""},
		{900, 2, 2, "the smallest run of each cause (2 of 900 failures)"},
		{900, 900, 20, "the smallest run of each of the first 20 causes (20 of 900 failures)"},
	} {
		rep := &engine.HuntReport{Causes: make([]engine.Cause, tt.causes), Seen: []engine.Failure{{Seed: 5}}}
		var got, want []uint64
		for i := range tt.failures {
			seed, cause := uint64(10*i), &rep.Causes[i%tt.causes]
			rep.Failures, cause.Seeds = append(rep.Failures, engine.Failure{Seed: seed}), append(cause.Seeds, seed)
			cause.Smallest = cause.Seeds[0]
			if i < tt.want {
				want = append(want, seed)
			}
		}
		for _, x := range representatives(rep) {
			got = append(got, x.Seed)
		}
		if want = append(want, 5); !slices.Equal(got, want) || Selection(rep) != tt.says {
			t.Errorf("%d failures with %d causes: got seeds %v and %q, want %v and %q", tt.failures, tt.causes, got, Selection(rep), want, tt.says)
		}
	}
}

// A hunt lists a nondeterministic seed first, even if a lower one has failed.
func TestSmallestOfFailuresOutOfOrder(t *testing.T) {
	rep := &engine.HuntReport{Failures: []engine.Failure{{Seed: 3}, {Seed: 1}}}
	for _, seed := range []uint64{1, 3} {
		if got := SmallestOf(rep, engine.Cause{Smallest: seed}); got.Seed != seed {
			t.Errorf("got seed %d, want %d", got.Seed, seed)
		}
	}
}
