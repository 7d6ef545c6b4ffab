package zoo_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/zoo"
	"distsim/scenarios"
)

// Limits on the median number of seeds of a black-box hunt.
const easy, hard = 300, 1500

var medianLimits = map[int]uint64{
	1: easy, 5: easy, 7: easy, 10: easy, 11: easy, 19: easy, 21: easy, 22: easy, 24: easy, 25: easy, 28: easy, 31: easy, 42: easy,
	3: hard, 4: hard, 9: hard, 12: hard, 13: hard, 14: hard, 15: hard, 16: hard, 17: hard, 20: hard, 43: hard, 71: hard, 23: hard,
	26: easy, 27: easy, 30: easy, 32: easy, 34: easy, 38: easy, 40: easy, 41: easy, 44: easy, 45: easy, 75: easy, 77: easy,
	35: easy, 36: easy, 37: easy, 39: hard, 76: hard,
}

// limited are the patches that have a limit.
func limited(t *testing.T) []*zoo.Patch {
	t.Helper()
	some := slices.DeleteFunc(patches(t), func(p *zoo.Patch) bool { return medianLimits[p.Zoo] == 0 || p.InvariantOnly != "" })
	if len(some) != len(medianLimits) {
		t.Fatalf("%d bugs have a limit, and %d of them can be hunted", len(medianLimits), len(some))
	}
	return some
}

// Without invariants and scripts, each bug's median over 11 base seeds is within its limit. The CPU time
// is so generous that only seeds decide.
func TestSweepBlackBox(t *testing.T) {
	testlevel.ReleaseOnly(t, "medians over 11 base seeds")
	byLimit := map[uint64][]*zoo.Patch{}
	for _, p := range limited(t) {
		byLimit[medianLimits[p.Zoo]] = append(byLimit[medianLimits[p.Zoo]], p)
	}
	for _, limit := range slices.Sorted(maps.Keys(byLimit)) {
		v := &zoo.Visit{Root: root(t), Patches: byLimit[limit], Bases: 11, CPU: time.Hour, BlackBox: true, Within: limit, Progress: t.Logf}
		v.Prebuilt(func(p *zoo.Patch) string { return switched(t, p) })
		rep, err := v.Run(t.Context())
		if err != nil || rep.Interrupted {
			t.Fatalf("the hunts did not finish: %v", err)
		}
		for _, b := range rep.Bugs {
			if b.Median == nil {
				t.Errorf("%s: the median is above %d seeds: %s", b.Name, limit, b.Missed())
			} else {
				t.Logf("%s: the median is at most %d seeds, of %d allowed", b.Name, b.Median.Seeds, limit)
			}
			if !b.Control.Clean {
				t.Errorf("%s: %s", b.Name, b.Control.Problem)
			}
		}
	}
}

// A patch is excused from black-box hunts only if it has no limit, and all that it breaks are invariants.
func TestInvariantOnlyPatches(t *testing.T) {
	limited(t)
	for _, p := range patches(t) {
		if p.InvariantOnly == "" {
			continue
		}
		s, _ := scenarios.Find(scenarios.All(), p.Scenario)
		run, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1}, scenarios.Options{})
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range p.Breaks {
			if !slices.Contains(run.World.Invariants(), name) {
				t.Errorf("%s is InvariantOnly, but breaks %s, which is not an invariant", p.Name, name)
			}
		}
	}
}
