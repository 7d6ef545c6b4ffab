package schedule

import "testing"

func TestCompanionsAreShortRunsOfTheirOwnSeed(t *testing.T) {
	for ratio := range uint64(20) {
		test := Test{ShortRuns: ShortRuns(10, 10*ratio)}
		for seed := uint64(1); seed <= 50; seed++ {
			companions := test.Companions(seed)
			for _, short := range append(companions, ShortSeed(seed)) {
				if test.Recipe(short).Theme != ShortRun {
					t.Fatalf("with %d short runs, seed %d is a long one", test.ShortRuns, short)
				}
			}
			if first, last := companions[0], companions[len(companions)-1]; test.Accompanied(first) != seed || test.Accompanied(last) != seed {
				t.Fatalf("with %d short runs, the companions %v of seed %d belong to another", test.ShortRuns, companions, seed)
			}
		}
	}
}

func TestShortRunsLeaveEveryRowToTheLongOnes(t *testing.T) {
	for ratio := range uint64(20) {
		test := Test{Kind: Consensus, Skewed: true, Episodes: true, ShortRuns: ShortRuns(10, 10*ratio)}
		if test.Recipe(LastPlainSeed).Theme == ShortRun {
			t.Fatal("a plain seed is short")
		}
		long := uint64(episodeCycle * test.Rows())
		seen, settles := map[string]uint64{}, false
		for i := range long * (test.ShortRuns + 1) {
			seed := 1<<29 + i
			name := test.Recipe(seed).Name
			seen[name]++
			settles = settles || name != string(ShortRun) && Settles(seed)
			if later := test.Recipe(seed + test.Period(seed)).Name; later != name {
				t.Fatalf("seed %d has %q, and %q after its period", seed, name, later)
			}
		}
		if got, want := seen[string(ShortRun)], long*test.ShortRuns; got != want || !settles {
			t.Errorf("%d seeds are short, want %d; a long one waits for late effects: %t", got, want, settles)
		}
		for _, r := range test.Recipes() {
			if seen[r.Name] == 0 {
				t.Errorf("with %d short runs, no seed has %q", test.ShortRuns, r.Name)
			}
		}
	}
}
