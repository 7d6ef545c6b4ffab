package main

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/zoo"
	"distsim/scenarios"
)

// readBugs returns a copy of the sources, and the patches for it.
func readBugs(t *testing.T) (string, []*zoo.Patch) {
	t.Helper()
	dir, err := workshop()
	t.Cleanup(func() { os.RemoveAll(dir) })
	if err != nil {
		t.Fatal(err)
	}
	patches, err := zoo.ReadDir(filepath.Join(dir, zoo.Dir), []*scenarios.Scenario{etcdRaft()})
	if err != nil {
		t.Fatal(err)
	}
	return dir, patches
}

// A hunt from seed 1 finds each bug, and nothing without it, as in `go run . bugs --all --bases 1`.
// The gate hunts only the bug that needs just one node.
func TestSweepBugsAreFound(t *testing.T) {
	sweep.Only(t)
	dir, patches := readBugs(t)
	if all := testlevel.Pick(t, false, false, true); !all {
		patches = slices.DeleteFunc(patches, func(p *zoo.Patch) bool { return !p.Is("single-voter-early-commit") })
	}
	// Given dir itself, zoo would build with -trimpath and compile all dependencies a second time.
	v := &zoo.Visit{Root: dir + "/.", Main: ".", Patches: patches, Bases: 1, CPU: time.Minute}
	rep, err := v.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range rep.Bugs {
		for _, h := range b.Hunts {
			t.Logf("%s: found %t after %d seeds %s; control %+v", b.Name, h.Found, h.Seeds, h.Problem, b.Control)
		}
	}
	if len(rep.Bugs) == 0 || rep.Exit() != 0 {
		t.Errorf("exit code %d after %d bugs, want each found and its control clean", rep.Exit(), len(rep.Bugs))
	}
}

// Every patch fits the version of the library that this module uses, and compiles.
func TestBugsApply(t *testing.T) {
	dir, patches := readBugs(t)
	for _, p := range patches {
		if err := p.Check(t.Context(), dir); err != nil {
			t.Error(err)
		}
	}
}
