package exercise

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"distsim/internal/testlevel"
	"distsim/sim/simtest/sweep"
)

// The skeleton compiles and fails, the solution passes, and the test finds each mistake and names it.
func TestEcho(t *testing.T) {
	testlevel.Costly(t)
	e, err := Find("echo")
	if err != nil {
		t.Fatal(err)
	}
	judged(t, e, "")
}

// The same for all exercises; their solutions hold for 10,000 seeds.
func TestSweepExercises(t *testing.T) {
	testlevel.FurtherOnly(t)
	from, to := sweep.Seeds(t, 0, 10_000)
	for _, e := range All() {
		t.Run(e.Name, func(t *testing.T) { judged(t, e, fmt.Sprintf("%d-%d", from, to)) })
	}
}

// The gate runs only one exercise, so this keeps the code of the others up to date.
func TestEveryExerciseCompiles(t *testing.T) {
	testlevel.Costly(t)
	for _, e := range All() {
		skeletonAndSolution := variants(t, e)[:2]
		cmd := exec.Command("go", "build", "-overlay", overlayOf(t, skeletonAndSolution), "./built/v0", "./built/v1")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%s does not compile: %v\n%s", e.Name, err, out)
		}
	}
}

// judged runs all variants of an exercise; seeds are for the solution.
func judged(t *testing.T, e Exercise, seeds string) {
	t.Helper()
	all := variants(t, e)
	if len(all) < 5 {
		t.Errorf("%s has %d mistakes, want 3 or more", e.Name, len(all)-2)
	}
	binary := build(t, e, all)
	for _, v := range all {
		t.Run(v.name, func(t *testing.T) {
			if v.says != "" {
				v.try(t, binary, "") // as go test does
				return
			}
			v.try(t, binary, seeds)
		})
	}
}

// Every folder is an exercise of the catalogue, and has its hints.
func TestCatalogue(t *testing.T) {
	folders, err := filepath.Glob("testdata/*/README.md")
	if err != nil || len(folders) != len(All()) {
		t.Errorf("there are %d folders and %d exercises (%v)", len(folders), len(All()), err)
	}
	for _, e := range All() {
		if hints, err := e.Hints(); err != nil || len(hints) < 3 || len(hints) > 5 {
			t.Errorf("%s has %d hints, want 3 to 5 (%v)", e.Name, len(hints), err)
		}
		if _, err := os.Stat(filepath.Join("testdata", e.Name, "exercise_test.go")); err != nil {
			t.Error(err)
		}
	}
}
