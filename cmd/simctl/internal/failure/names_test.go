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
	"distsim/internal/hunt/engine"
	"distsim/scenarios"
)

// saved is a hunt that has saved the plan of seed 1, with a parameter that tells it from other hunts.
func saved(t *testing.T, dir string, nodes int) (file string, f *Finds) {
	f = &Finds{Subject: new(subject.Env).Of(&scenarios.Scenario{Name: "a"}), Dir: dir}
	x := engine.Failure{Seed: 1, Plan: faults.Plan{Version: faults.Version, Scenario: "a", Seed: 1, Params: []faults.Param{{Name: "nodes", Value: fmt.Sprint(nodes)}}}}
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
	if resumed(second) != b {
		t.Errorf("without %s, the second hunt takes %q", a, resumed(second))
	}
	if c, _ := saved(t, dir, 7); c != a || resumed(first) != "" {
		t.Errorf("another run has %s, and the resumed hunt takes %q", c, resumed(first))
	}
}

// Its plan has a numbered name because of another run's report, although the first name has an equal plan.
func TestResumedHuntKeepsTheNameOfItsPlan(t *testing.T) {
	dir := t.TempDir()
	saved(t, dir, 3)
	if _, err := storeReport(dir, "a-1", []byte("another plan"), nil); err != nil {
		t.Fatal(err)
	}
	if file, f := saved(t, dir, 3); filepath.Base(file) != "a.2-1.yaml" || f.resumedFile(1) != file {
		t.Errorf("the plan is %s, and the resumed hunt takes %q", file, f.resumedFile(1))
	}
}

// Such a report is of an earlier release, or of replay --html.
func TestReportWithoutAStampBelongsToThePlanBesideIt(t *testing.T) {
	dir := t.TempDir()
	first, _ := saved(t, dir, 3)
	if err := os.WriteFile(filepath.Join(dir, "a-1.html"), []byte("a report that ends with no digest of its plan"), 0o666); err != nil {
		t.Fatal(err)
	}
	if again, _ := saved(t, dir, 3); again != first {
		t.Errorf("the same run has %s and %s", first, again)
	}
	if err := os.Remove(first); err != nil {
		t.Fatal(err)
	}
	if other, _ := saved(t, dir, 5); other == first {
		t.Errorf("another run has %s, which the report replays", other)
	}
}

func TestReportReplacesOnlyThatOfItsPlan(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "a-1.html"), []byte("of an earlier release"), 0o444); err != nil {
		t.Fatal(err)
	}
	for i, c := range []struct{ plan, want string }{{"x", "a-1.2"}, {"y", "a-1.3"}, {"x", "a-1.2"}} {
		report := fmt.Sprint("report ", i)
		name, err := storeReport(dir, "a-1", []byte(c.plan), []byte(report))
		if err != nil || name != c.want || !strings.HasPrefix(string(contentOf(filepath.Join(dir, name+".html"))), report) {
			t.Errorf("%s is not in %s: got %s and the error %v", report, c.want, name, err)
		}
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

func TestThePlanOfADoubtReplacesNoOther(t *testing.T) {
	_, f := saved(t, t.TempDir(), 3)
	for _, c := range []struct{ plan, want string }{{"x", "a-1-doubt-"}, {"y", "a.2-1-doubt-"}, {"x", "a-1-doubt-"}} {
		file, err := f.storeExtra(1, "doubt", "a cause", []byte(c.plan))
		if err != nil || !strings.HasPrefix(filepath.Base(file), c.want) || string(contentOf(file)) != c.plan {
			t.Errorf("the plan %s is not in %s…: got %s and the error %v", c.plan, c.want, file, err)
		}
	}
}
