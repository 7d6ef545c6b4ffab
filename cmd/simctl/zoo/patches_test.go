package zoo_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"distsim/checker/story/storytest"
	"distsim/cmd/simctl/zoo"
	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim/simtest/golden"
	"distsim/sim/simtest/sweep"
)

func root(t *testing.T) string {
	t.Helper()
	dir, err := zoo.Root(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

func patches(t *testing.T) []*zoo.Patch {
	t.Helper()
	all, err := zoo.ReadDir(filepath.Join(root(t), zoo.Dir), scenarios.All())
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// What every patch breaks are properties of its scenario.
func TestPatches(t *testing.T) {
	for _, p := range patches(t) {
		t.Run(p.Name, func(t *testing.T) {
			if !strings.HasPrefix(p.Name, strconv.Itoa(p.Zoo)+"-") {
				t.Errorf("the name of zoo %d begins otherwise", p.Zoo)
			}
			known := properties(t, p)
			for _, name := range p.Breaks {
				if !slices.Contains(known, name) {
					t.Errorf("%s breaks %s, and %s has only %q", p.Name, name, p.Scenario, known)
				}
			}
		})
	}
}

// Every patch compiles where it applies: a few here, and all of them in a sweep, sample or
// not.
func TestSweepPatchesCompile(t *testing.T) {
	all := patches(t)
	if !sweep.On() {
		all = all[:3]
	}
	for _, p := range all {
		if err := p.Check(t.Context(), root(t)); err != nil {
			t.Error(err)
		}
	}
}

// properties are those that a run of the patch's scenario is judged by.
func properties(t *testing.T, p *zoo.Patch) []string {
	t.Helper()
	s, _ := scenarios.Find(scenarios.All(), p.Scenario)
	plan := faults.Plan{Version: faults.Version, Scenario: s.Name, Seed: 1}
	for _, v := range p.Set {
		plan.Params = append(plan.Params, faults.Param{Name: v.Name, Value: v.Text})
	}
	run, err := s.Run(plan, scenarios.Options{})
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, x := range run.Report.Properties {
		names = append(names, x.Name)
	}
	return names
}

// Every bug is found from five base seeds, within a minute of processor time each, and
// nothing is found without it. In whole sweeps each find is shrunk, too. testdata/stories/zoo has the stories of the first.
func TestSweepZoo(t *testing.T) {
	sweep.Only(t)
	v := &zoo.Visit{Root: root(t), Main: "./cmd/simctl", Patches: sweep.Of(t, 0, patches(t)), Bases: 5, CPU: time.Minute, Shrink: os.Getenv("DISTSIM_SAMPLE") == "", Progress: t.Logf}
	rep, err := v.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range rep.Bugs {
		for _, h := range b.Hunts {
			t.Logf("%s from %d: %d seeds, %v of processor time", b.Name, h.Base, h.Seeds, time.Duration(h.CPUNS))
			if !h.Found {
				t.Errorf("%s from %d: %s", b.Name, h.Base, h.Problem)
			} else if v.Shrink && h.Failure.Small == nil {
				t.Errorf("%s, seed %d: no smaller plan was written", b.Name, h.Failure.Seed)
			} else {
				t.Logf("%s, seed %d: %s with %v", b.Name, h.Failure.Seed, h.Failure.Property, h.Failure.Small)
			}
		}
		if b.Control == nil || !b.Control.Clean || b.Control.Seeds < 500 {
			t.Errorf("%s: the control is %+v", b.Name, b.Control)
		}
		if i := slices.IndexFunc(b.Hunts, func(h zoo.Hunt) bool { return h.Found }); i >= 0 {
			text := fmt.Sprintf("%s\nseed %d\n%s", b.Shows, b.Hunts[i].Failure.Seed, storytest.Text(t, b.Stories))
			golden.Compare(t, "stories/zoo/"+b.Name+".txt", []byte(text))
		}
	}
	if len(rep.Bugs) != len(v.Patches) || rep.Exit() != 0 {
		t.Errorf("%d of %d bugs, exit code %d", len(rep.Bugs), len(v.Patches), rep.Exit())
	}
}
