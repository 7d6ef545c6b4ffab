package failure

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/scenarios"
)

// saved is a hunt that has saved the plan of seed 1, with a parameter that tells it from other hunts.
func saved(t *testing.T, dir string, nodes int) (file string, f *Finds) {
	f = &Finds{Subject: new(subject.Env).Of(&scenarios.Scenario{Name: "a"}), Dir: dir}
	x := scenarios.Failure{Seed: 1, Plan: faults.Plan{Version: faults.Version, Scenario: "a", Seed: 1, Params: []faults.Param{{Name: "nodes", Value: fmt.Sprint(nodes)}}}}
	if err := f.Save(&x); err != nil {
		t.Error(err)
	}
	return x.Artifact, f
}

func TestResumedHuntTakesOnlyItsOwnPlan(t *testing.T) {
	dir := t.TempDir()
	resumed := func(f *Finds) string {
		return (&Finds{Subject: f.Subject, Dir: dir, digests: f.written()}).resumedFile(1)
	}
	a, first := saved(t, dir, 3)
	b, second := saved(t, dir, 5)
	if resumed(first) != a || resumed(second) != b || filepath.Base(b) != "a.2-1.yaml" {
		t.Errorf("the plans are %s and %s, but the resumed hunts take %q and %q", a, b, resumed(first), resumed(second))
	}
	if err := os.Remove(a); err != nil {
		t.Fatal(err)
	}
	if c, _ := saved(t, dir, 7); c != a || resumed(first) != "" {
		t.Errorf("another run has %s, and the resumed hunt takes %q", c, resumed(first))
	}
}

func TestSimultaneousHuntsKeepAllPlans(t *testing.T) {
	dir := t.TempDir()
	var hunts sync.WaitGroup
	var plans [16]string
	for i := range plans {
		hunts.Go(func() { plans[i], _ = saved(t, dir, i) })
	}
	hunts.Wait()
	for i, file := range plans {
		if text := string(contentOf(file)); !strings.Contains(text, fmt.Sprintf("nodes: %d}", i)) {
			t.Errorf("%s is not the plan of hunt %d:\n%s", file, i, text)
		}
	}
}

func TestOnlyDigestsAreLeftOutOfTheComparison(t *testing.T) {
	const plan = "seed: 1\nexpect: {verdict: violated, hash: \"12\", build: old, files: {\n  /a: \"01\",\n  /b: \"02\"}}\n"
	for edited, same := range map[string]bool{
		strings.ReplaceAll(plan, "old", "new"): true,
		strings.ReplaceAll(plan, "02", "03"):   true,
		strings.ReplaceAll(plan, "12", "13"):   false,
		plan + "reseed: {salt: 7}\n":           false,
		plan + "# mine\n":                      false,
	} {
		if got := string(withoutDigests([]byte(edited))) == string(withoutDigests([]byte(plan))); got != same {
			t.Errorf("the same plan: got %t for\n%s", got, edited)
		}
	}
}
