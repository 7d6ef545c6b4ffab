package scenarios

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
	"distsim/internal/hunt/weaken"
)

// Weakenings have names of their own, and what a scenario tolerates exists.
func TestWeakeningsAreNamed(t *testing.T) {
	for _, s := range All() {
		all, err := s.Weakenings(nil)
		if err != nil {
			t.Errorf("%s: %v", s.Name, err)
		}
		var names []string
		for _, w := range all {
			if w.Name == "" || w.Shows == "" || slices.Contains(names, w.Name) {
				t.Errorf("%s: the weakening %q has no words, or there are two", s.Name, w.Name)
			}
			names = append(names, w.Name)
		}
		if _, err := weaken.Only(all, s.Tolerates); err != nil {
			t.Errorf("%s tolerates what no weakening takes away: %v", s.Name, err)
		}
	}
}

func weakened(t *testing.T, name string, from, to uint64, only ...string) *weaken.Report {
	t.Helper()
	s, _ := Find(All(), name)
	w := engine.Weaken{Scenario: s, Drawn: true, Only: only, From: from, To: to, Workers: 2}
	r, err := w.Run(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// Without a guarantee of its protocol, or of the world, Raft fails.
func TestRaftWeakened(t *testing.T) {
	if r := weakened(t, "raft", 1, 3); r.Exit() != 0 {
		t.Errorf("exit %d:\n%s", r.Exit(), r.Text())
	}
}

// unnoticed are the guarantees that runs of a scenario should need, and that they do not miss.
var unnoticed = map[string][]string{
	"kv-siblings":  {"lying-disk", "erased-disk"},
	"kv-crdt":      {"lying-disk", "erased-disk"},
	"kv-causal":    {"lying-disk", "erased-disk"},
	"twopc-backup": {"erased-disk", "partitions", "all-down"},
	"twopc-raft":   {"partitions", "all-down"},
	"3pc":          {"lying-disk", "erased-disk", "lost-messages", "late-messages", "pauses", "clock-rates", "clock-jumps"},
	"redlock":      {"clock-rates", "clock-jumps"},

	"snowflake-epoch": {"lying-disk", "erased-disk"}, // one server in twenty crashes
}

// moreSeeds are for scenarios that seldom need a guarantee.
var moreSeeds = map[string]uint64{
	"snowflake-rollback": 1000, // a server crashes in one run of ten, and two of those miss its disk
}

// correct are the scenarios that keep all promises, but for experiments and those without runs.
func correct() []*Scenario {
	return slices.DeleteFunc(All(), func(s *Scenario) bool {
		values, err := s.Resolve(nil)
		return err != nil || s.Vary != nil && s.Name != "raft-lease" || s.Cases != nil || expectsViolation(s.Declare(values))
	})
}

// firstSeeds is the golden file that has a line for each weakening of a scenario: its name, and the first seed that
// detects it, or 0 if none does.
func firstSeeds(s *Scenario) string { return "../testdata/weakened/" + s.Name + ".txt" }

func weakenedSeeds(s *Scenario) uint64 { return max(50, moreSeeds[s.Name]) }

// Runs of correct scenarios miss every guarantee, except those that they tolerate.
func TestSweepWeakened(t *testing.T) {
	testlevel.ReleaseOnly(t, "50 seeds of every weakening")
	for _, s := range correct() {
		t.Run(s.Name, func(t *testing.T) {
			r := weakened(t, s.Name, 1, weakenedSeeds(s))
			holes := slices.DeleteFunc(r.Unnoticed(), func(x weaken.Row) bool { return slices.Contains(unnoticed[s.Name], x.Name) })
			if r.Control.Noticed > 0 || len(holes)+len(r.Needed()) > 0 {
				t.Fatalf("%s", r.Text())
			}
			var text []byte
			for _, x := range r.Weakenings {
				text = fmt.Appendf(text, "%s %d\n", x.Name, *cmp.Or(x.First, new(uint64)))
			}
			golden(t, firstSeeds(s), string(text), false)
		})
	}
}

// Each weakening is detected by its stored seed. In a sample of seeds, the control and all that is tolerated pass.
func TestSweepStoredSeedsDetectWeakenings(t *testing.T) {
	sweep.Only(t)
	for _, s := range correct() {
		t.Run(s.Name, func(t *testing.T) {
			remedy := fmt.Sprintf("to search again: DISTSIM_LEVEL=release go test ./scenarios -run 'SweepWeakened/^%s$' -update", s.Name)
			stored, err := readFirstSeeds(s)
			if err != nil {
				t.Fatalf("%v; %s", err, remedy)
			}
			from, to := sweep.Few(t, 1, int(weakenedSeeds(s)), 2)
			sample := weakened(t, s.Name, uint64(from), uint64(to))
			if sample.Control.Noticed > 0 || len(sample.Needed()) > 0 {
				t.Errorf("%s", sample.Text())
			}
			for _, x := range sample.Weakenings {
				seed, known := stored[x.Name]
				excused := x.Tolerated || x.Runs == 0 || slices.Contains(unnoticed[s.Name], x.Name)
				if seed == 0 && (!known || !excused) {
					t.Errorf("%s has no stored seed; %s", x.Name, remedy)
				}
			}
			bySeed := map[uint64][]string{}
			for name, seed := range stored { // the sample lacks those that only other shapes have
				if seed > 0 {
					bySeed[seed] = append(bySeed[seed], name)
				} else if !slices.ContainsFunc(sample.Weakenings, func(x weaken.Row) bool { return x.Name == name }) {
					t.Errorf("%s is stored, but the scenario does not have it; %s", name, remedy)
				}
			}
			for _, seed := range slices.Sorted(maps.Keys(bySeed)) {
				for _, x := range weakened(t, s.Name, seed, seed, bySeed[seed]...).Weakenings {
					if x.Noticed == 0 || x.Tolerated {
						t.Errorf("seed %d detects %s: %t, and it is tolerated: %t; %s", seed, x.Name, x.Noticed > 0, x.Tolerated, remedy)
					}
				}
			}
		})
	}
}

func readFirstSeeds(s *Scenario) (map[string]uint64, error) {
	text, err := os.ReadFile(firstSeeds(s))
	if err != nil {
		return nil, err
	}
	seeds := map[string]uint64{}
	for line := range strings.Lines(string(text)) {
		var name string
		var seed uint64
		if _, err := fmt.Sscan(line, &name, &seed); err != nil {
			return nil, fmt.Errorf("%s: %q: %w", firstSeeds(s), line, err)
		}
		seeds[name] = seed
	}
	return seeds, nil
}
