package exercise

import (
	"os"
	"path/filepath"
	"testing"

	"distsim/internal/dev/testlevel"
)

// The seeds of the right solutions.
const (
	gateSeeds  = 100
	sweepSeeds = 10_000
)

// In each exercise the right solutions are solved. The skeleton and each mistake are not, and the test names the cause.
func TestVerdicts(t *testing.T) {
	testlevel.Costly(t)
	var all []variant
	for _, e := range All() {
		all = append(all, variants(t, e)...)
	}
	binary := build(t, all)
	for _, v := range all {
		seeds := 0 // a mistake must show in go test
		if v.says == "" {
			seeds = gateSeeds
		}
		t.Run(v.name, func(t *testing.T) { v.try(t, binary, seeds) })
	}
}

// The right solutions hold for twice the seeds of exercise check.
func TestSweepExercises(t *testing.T) {
	testlevel.FurtherOnly(t)
	var right []variant
	for _, e := range All() {
		for _, v := range variants(t, e) {
			if v.says == "" {
				right = append(right, v)
			}
		}
	}
	binary := build(t, right)
	for _, v := range right {
		t.Run(v.name, func(t *testing.T) { v.try(t, binary, sweepSeeds) })
	}
}

// Every folder is an exercise of the catalogue, and has its hints and mistakes.
func TestCatalogue(t *testing.T) {
	folders, err := filepath.Glob("testdata/*/README.md")
	if err != nil || len(folders) != len(All()) {
		t.Errorf("there are %d folders and %d exercises (%v)", len(folders), len(All()), err)
	}
	for _, e := range All() {
		if hints, err := e.Hints(); err != nil || len(hints) < 3 || len(hints) > 5 {
			t.Errorf("%s has %d hints, want 3 to 5 (%v)", e.Name, len(hints), err)
		}
		if mistakes, _ := filepath.Glob(filepath.Join("testdata", e.Name, "wrong", "*.patch")); len(mistakes) < 4 {
			t.Errorf("%s has %d mistakes, want 4 or more", e.Name, len(mistakes))
		}
		if _, err := os.Stat(filepath.Join("testdata", e.Name, "exercise_test.go")); err != nil {
			t.Error(err)
		}
	}
}
