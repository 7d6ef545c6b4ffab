package failure

import (
	"os"
	"path/filepath"
	"testing"

	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/scenarios"
)

func TestResumedHuntTakesOnlyItsOwnPlan(t *testing.T) {
	dir, s := t.TempDir(), new(subject.Env).Of(&scenarios.Scenario{Name: "a"})
	hunt := func(nodes string) (file string, resumed *Finds) {
		f := &Finds{Subject: s, Dir: dir}
		x := scenarios.Failure{Seed: 1, Plan: faults.Plan{Version: faults.Version, Scenario: "a", Seed: 1, Params: []faults.Param{{Name: "nodes", Value: nodes}}}}
		if err := f.Save(&x); err != nil {
			t.Fatal(err)
		}
		return x.Artifact, &Finds{Subject: s, Dir: dir, before: f.written()}
	}
	_, first := hunt("3")
	file, second := hunt("5")
	if err := os.Remove(file); err != nil {
		t.Fatal(err)
	}
	if a, b := first.resumedFile(1), second.resumedFile(1); a != filepath.Join(dir, "a-1.yaml") || b != "" {
		t.Errorf("got %q and %q, want a-1.yaml and none", a, b)
	}
}
