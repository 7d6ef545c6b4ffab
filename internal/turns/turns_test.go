package turns

import (
	"testing"

	"distsim/internal/testlevel"
)

// Over one period of all choices, each pair of values is exactly as frequent as if the two were drawn apart.
func TestChoicesAreIndependent(t *testing.T) {
	testlevel.Costly(t)
	flag := func(f func(uint64) bool) func(uint64) int {
		return func(seed uint64) int {
			if f(seed) {
				return 1
			}
			return 0
		}
	}
	choices := map[string]func(uint64) int{
		"theme": Theme, "settling": flag(Settles), "first boot": flag(HasFaultsAtFirstBoot),
		"age":         func(seed uint64) int { return Age(seed) + 100*flag(AgesBriefly)(seed) },
		"one of 4":    func(seed uint64) int { return Of(seed, 4) },
		"file system": func(seed uint64) int { return FileSystem(seed, 2) },
	}
	const period = 2 * Themes * Themes * Aging * Ages * Settling * FirstBoot
	for x, first := range choices {
		for y, second := range choices {
			if x >= y {
				continue
			}
			a, b, both := map[int]int64{}, map[int]int64{}, map[[2]int]int64{}
			for seed := uint64(1); seed <= period; seed++ {
				i, j := first(seed), second(seed)
				a[i]++
				b[j]++
				both[[2]int{i, j}]++
			}
			for i := range a {
				for j := range b {
					if both[[2]int{i, j}]*period != a[i]*b[j] {
						t.Fatalf("%s %d meets %s %d in %d of %d seeds", x, i, y, j, both[[2]int{i, j}], period)
					}
				}
			}
		}
	}
}

func TestTheFirstSeedsTakeEachThing(t *testing.T) {
	for n := 1; n <= Themes; n++ {
		for seed := 1; seed <= n; seed++ {
			if got := Of(uint64(seed), n); got != seed-1 {
				t.Errorf("seed %d takes %d of %d", seed, got, n)
			}
		}
	}
}

func TestEpisodesCountTheirTurns(t *testing.T) {
	for _, e := range []Episodes{EpisodesOfClients, EpisodesOfReplicas, EpisodesOfProbe} {
		var earlier uint64
		for seed := uint64(1); seed <= 3*Themes; seed++ {
			turn, has := e.Of(seed)
			if has && turn != earlier {
				t.Errorf("%b: seed %d has the turn %d, want %d", e, seed, turn, earlier)
			}
			if has {
				earlier++
			}
		}
		if _, has := e.Of(0); has || earlier == 0 {
			t.Errorf("%b: seed 0 has episodes, or none has", e)
		}
	}
}
