package schedule

import (
	"fmt"
	"math"
	"slices"
	"testing"
)

var kinds = []Kind{Clients, Replicas, ProbeOnly, Consensus}

func Example() {
	recipe := Test{Kind: Clients, Episodes: true}.Recipe(3)
	fmt.Println(recipe.Name) // resets
	// Output: resets
}

func TestEachThemeMeetsEachCondition(t *testing.T) {
	var tests []Test
	for _, kind := range kinds {
		tests = append(tests, Test{Kind: kind}, Test{Kind: kind, Led: true}, Test{Kind: kind, Skewed: true}, Test{Kind: kind, Led: true, Skewed: true})
		tests = append(tests, Test{Kind: kind, Live: true}, Test{Kind: kind, Live: true, Skewed: true})
	}
	for _, test := range tests {
		conditions, met := map[string]bool{}, map[string]bool{}
		for seed := range uint64(200 * test.Rows()) {
			r := test.Recipe(seed + 1)
			for _, c := range []string{
				fmt.Sprint("age ", r.Age), fmt.Sprint("first boot ", r.FirstBoot), fmt.Sprint("warm-up ", r.WarmUp),
				fmt.Sprint("fast ", r.FastNetwork), fmt.Sprint("added kind ", r.AddedKind.Of(4)),
				fmt.Sprint("settles ", Settles(seed+1)), fmt.Sprint("file system ", FileSystem(seed+1, 2)),
			} {
				conditions[c] = true
				met[r.Name+c] = true
			}
		}
		for _, r := range test.Recipes() {
			for c := range conditions {
				if !met[r.Name+c] {
					t.Errorf("%+v: %s never has %s", test, r.Name, c)
				}
			}
		}
	}
}

func TestRowsOfLeadersAndLeasesDisplaceNoRecipe(t *testing.T) {
	names := func(test Test) (all []string) {
		test.Episodes = true
		for _, r := range test.Recipes() {
			all = append(all, r.Name)
		}
		return all
	}
	plain := names(Test{Kind: Replicas})
	for test, want := range map[Test][]string{
		{Kind: Replicas, Led: true}:    {string(IsolatedLeader)},
		{Kind: Replicas, Skewed: true}: {string(SlowHolder), string(ClockHandovers)},
		{Kind: Consensus}:              {string(IsolatedLeader), string(RivalCandidates), string(ShortTerms), string(LateVotes)},
		{Kind: Consensus, Live: true}:  {string(IsolatedLeader), string(RivalCandidates), string(DivergingLogs), string(ShortTerms), string(LateVotes)},
	} {
		all := names(test)
		added := slices.DeleteFunc(slices.Clone(all), func(name string) bool { return slices.Contains(plain, name) })
		if !slices.Equal(added, want) || len(all) != len(plain)+len(want) {
			t.Errorf("%+v has the recipes %q, want those of replicas and %q", test, all, want)
		}
	}
}

func TestTheFirstSeedsTakeEachAddedKind(t *testing.T) {
	var test Test
	for n := 1; n <= test.Rows(); n++ {
		for seed := 1; seed <= n; seed++ {
			if got := test.Recipe(uint64(seed)).AddedKind.Of(n); got != seed-1 {
				t.Errorf("seed %d takes kind %d of %d, want %d", seed, got, n, seed-1)
			}
		}
	}
}

func TestSeedsWithEpisodesCountEachOther(t *testing.T) {
	for _, kind := range kinds {
		for costly, wantSilent := range map[bool]Rotation{false: 8, true: 2} {
			test := Test{Kind: kind, Episodes: true, Costly: costly}
			var series []Episodes
			var silent Rotation
			for seed := uint64(1); len(series) < 8*episodeCycle; seed++ {
				r := test.Recipe(seed)
				if r.Episodes == "" {
					continue
				}
				if r.Aim != Rotation(len(series)) || r.Silence && r.SilentAim != silent {
					t.Errorf("%+v: seed %d has the aims %d and %d, want %d and %d", test, seed, r.Aim, r.SilentAim, len(series), silent)
				}
				series = append(series, r.Episodes)
				if r.Silence {
					silent++
				}
			}
			for cycle := range slices.Chunk(series, episodeCycle) {
				if len(slices.Compact(slices.Sorted(slices.Values(cycle)))) != episodeCycle {
					t.Errorf("%+v: a cycle repeats a series: %q", test, cycle)
				}
			}
			if silent != wantSilent {
				t.Errorf("%+v: %d seeds have silent connections, want %d", test, silent, wantSilent)
			}
		}
	}
}

func TestALoadThatCannotRunAgainGetsNoEpisodes(t *testing.T) {
	for _, kind := range kinds {
		for _, r := range (Test{Kind: kind}).Recipes() {
			if r.Episodes != "" || r.Silence || r.Name != string(r.Theme) {
				t.Errorf("kind %d has the recipe %+v", kind, r)
			}
		}
	}
}

func TestBatchesPrecedeTheTable(t *testing.T) {
	plain := Test{Kind: ProbeOnly, Episodes: true}
	test := plain
	test.Batches = 9
	for seed := uint64(1); seed <= test.Batches; seed++ {
		want := Recipe{Name: FaultMatrix, Batch: seed, BootSeed: 1}
		if seed == 4 || seed == 8 {
			want.BootSeed = 0
		}
		if got := test.Recipe(seed); got != want {
			t.Errorf("seed %d has %+v, want %+v", seed, got, want)
		}
	}
	for seed := uint64(1); seed <= 24; seed++ {
		if got, want := test.Recipe(test.Batches+seed), plain.Recipe(seed); got != want {
			t.Errorf("seed %d after the batches has %+v, want %+v", seed, got, want)
		}
	}
	if !plain.Recipe(1).Silence {
		t.Error("the first row has no silent connections")
	}
	if got := test.Recipes(); got[0].Name != FaultMatrix || len(got) != len(plain.Recipes())+1 {
		t.Errorf("got the recipes %+v, want the matrix and those of the table", got)
	}
}

func TestExtremeSeedsHaveRecipes(t *testing.T) {
	for _, kind := range kinds {
		for _, seed := range []uint64{0, math.MaxUint64} {
			if r := (Test{Kind: kind, Episodes: true}).Recipe(seed); r.Name == "" {
				t.Errorf("kind %d: seed %d has no recipe", kind, seed)
			}
		}
	}
}

// Saved plans depend on these values.
func TestChoicesOfSavedPlansStay(t *testing.T) {
	var systems string
	var settling []uint64
	for seed := uint64(1); seed <= 26; seed++ {
		systems += fmt.Sprint(FileSystem(seed, 2))
		if Settles(seed) {
			settling = append(settling, seed)
		}
	}
	if got, want := fmt.Sprint(systems, settling), "01010101010010101010101101[2 9 16 23]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestRecipesComeBackAfterTheirPeriod(t *testing.T) {
	tests := []Test{{Kind: ProbeOnly, Episodes: true, Batches: 30, Elections: true}, {Kind: ProbeOnly, Episodes: true, Batches: 3}}
	for _, kind := range kinds {
		tests = append(tests, Test{Kind: kind, Episodes: true})
	}
	for _, test := range tests {
		for seed := uint64(1); seed < 60; seed++ {
			name, period := test.Recipe(seed).Name, test.Period(seed)
			if (period == 0) != (name == FaultMatrix) || test.Recipe(seed+period).Name != name || test.Recipe(seed+7*period).Name != name {
				t.Errorf("%+v: seed %d has %s, and the period %d", test, seed, name, period)
			}
		}
	}
}
