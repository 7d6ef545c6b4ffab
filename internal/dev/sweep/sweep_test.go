package sweep

import "testing"

// The samples of a sweep cover it, each case once.
func TestSamplesCoverTheSweep(t *testing.T) {
	for _, whole := range []int{1, 3, 10, 15, 2000} {
		next := 1
		for n := range uint64(min(parts, whole)) {
			from, to := part(whole, parts, n, true)
			if from != next || to < from {
				t.Errorf("sample %d of %d: %d to %d, want it to begin at %d and have cases", n, whole, from, to, next)
			}
			next = to + 1
		}
		if next != whole+1 {
			t.Errorf("the samples of %d end at %d", whole, next-1)
		}
	}
}

// A longer sweep has more samples, not larger ones.
func TestFewInASample(t *testing.T) {
	t.Setenv("DISTSIM_LEVEL", "gate")
	t.Setenv("DISTSIM_SAMPLE", "49")
	if from, to := Few(t, 3, 290, 6); from != 1 || to != 5 {
		t.Errorf("seeds %d to %d, want the first of 49 samples: 1 to 5", from, to)
	}
	t.Setenv("DISTSIM_LEVEL", "release")
	if from, to := Few(t, 3, 290, 6); from != 1 || to != 290 {
		t.Errorf("seeds %d to %d, want all", from, to)
	}
}

func TestHowMuchRuns(t *testing.T) {
	quick := 4
	if testing.Short() {
		quick = 8
	}
	for _, x := range []struct {
		level, sample string
		from, to      int
	}{
		{"", "", 1, 4},
		{"", "3", 1, 4},
		{"costly", "3", 1, 4},
		{"release", "3", 1, 20},
		{"gate", "", 3, 4},
		{"gate", "0", 1, 2},
		{"gate", "3", 7, 8},
		{"gate", "18446744073709551615", 11, 12},
	} {
		t.Setenv("DISTSIM_LEVEL", x.level)
		t.Setenv("DISTSIM_SAMPLE", x.sample)
		if from, to := Seeds(t, quick, 20); from != x.from || to != x.to {
			t.Errorf("%+v: seeds %d to %d", x, from, to)
		}
		if from, to := Few(t, quick, 20, 2); from != x.from || to != x.to {
			t.Errorf("%+v, few: seeds %d to %d", x, from, to)
		}
	}
}
