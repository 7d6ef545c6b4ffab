package story_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/dev/testlevel"
	"distsim/scenarios"
)

// checkedSummary is the summary of a property in a run with one parameter set. The oracle has checked it.
func checkedSummary(t *testing.T, scenario, setting, property string, seed uint64) *story.Story {
	t.Helper()
	s, _ := scenarios.Find(scenarios.All(), scenario)
	name, value, _ := strings.Cut(setting, "=")
	r := recorded(t, s.Subject(), faults.Plan{Version: faults.Version, Seed: seed, Params: []faults.Param{{Name: name, Value: value}}})
	o := newOracle(r)
	o.report(reportOf(t, r))
	stories := r.Stories()
	i := slices.IndexFunc(stories, func(s *story.Story) bool { return s.Property == property })
	if i < 0 || len(o.errors) > 0 {
		t.Fatalf("%s, seed %d: no true summary of %s: %q", setting, seed, property, o.errors)
	}
	return stories[i]
}

func textOf(s *story.Story) string {
	var b strings.Builder
	_ = s.WriteText(&b, 0) // a Builder does not fail
	return b.String()
}

func TestLivelockStartsInTermOne(t *testing.T) {
	testlevel.Costly(t)
	const proved = `.*the same as at`
	for setting, want := range map[string]string{
		"nodes=3":      `1 +0.150s.*term 1 .*0.300s.*term 2 \(round 2, 150ms after.*0.450s.*term 3 \(round 3, 300ms after` + proved,
		"timeout=1s":   `1 +1.000s.*term 1 .*term 2 \(round 2, 1s after.*term 3 ` + proved,
		"spread=500us": `term 1 \(the first of 307 elections.*term 2\n.*term 3\n✗ \d +\S+ +No operation completed within`,
	} {
		got := textOf(checkedSummary(t, "livelock", setting, "progress", 1))
		if !regexp.MustCompile("(?s)" + want).MatchString(got) {
			t.Errorf("%s: got\n%swant %s", setting, got, want)
		}
	}
}

func TestLostWriteShowsBothSidesAndTheHealing(t *testing.T) {
	for seed := uint64(1); seed <= 8; seed++ {
		got := textOf(checkedSummary(t, "split-brain", "keys=4", "acknowledged-writes-kept", seed))
		for _, want := range []string{"splits in two", "takes over", "= ok (via n1)", "= ok (via n3)", "heals", "discarded"} {
			if !strings.Contains(got, want) {
				t.Errorf("seed %d: no %q in\n%s", seed, want, got)
			}
		}
	}
}
