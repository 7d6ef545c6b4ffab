package zoo_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/golden"
	"distsim/internal/dev/storytest"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/zoo"
	"distsim/scenarios"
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

// A patch compiles where it applies. In the gate the others are compiled together; see switched.
func TestSweepPatchesCompile(t *testing.T) {
	testlevel.Costly(t)
	all := patches(t)
	for _, p := range testlevel.Pick(t, all[:1], all[:1], all) {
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

// hunts has a func() (zoo.Hunt, error) for each bug and base seed, so that the tests share one search.
var hunts sync.Map

// hunted returns the hunt of a bug from a base seed, which must have found it.
func hunted(t *testing.T, p *zoo.Patch, base int) *zoo.Hunt {
	t.Helper()
	buggy := switched(t, p)
	search, _ := hunts.LoadOrStore(fmt.Sprint(p.Name, " ", base), sync.OnceValues(func() (zoo.Hunt, error) {
		return p.Search(t.Context(), buggy, t.TempDir(), uint64(base), 20_000)
	}))
	h, err := search.(func() (zoo.Hunt, error))()
	if err != nil {
		t.Fatal(err)
	}
	if !h.Found {
		t.Fatalf("%s from %d: %s", p.Name, base, h.Problem)
	}
	return &h
}

// Every bug is found within a minute of processor time. testdata/stories/zoo has the stories of the failures.
func TestSweepZooIsFound(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	for _, p := range patches(t) {
		t.Run(p.Name, func(t *testing.T) {
			h := hunted(t, p, 1)
			stories, err := p.Tell(t.Context(), switched(t, p), t.TempDir(), h)
			if err != nil {
				t.Fatal(err)
			}
			text := fmt.Sprintf("%s\nseed %d\n%s", p.Shows, h.Failure.Seed, storytest.Text(t, stories))
			golden.Compare(t, "stories/zoo/"+p.Name+".txt", []byte(text))
		})
	}
}

// Without the bugs, each configuration passes the seeds that its hunts have run, and a sample of the first 500.
func TestSweepZooControls(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	from, to := sweep.Few(t, 1, 500, 5)
	configuration := func(p *zoo.Patch) string { return strings.Join(p.Hunt(), " ") }
	all, tried := patches(t), map[string]uint64{}
	for _, p := range all {
		tried[configuration(p)] = max(tried[configuration(p)], hunted(t, p, 1).Seeds)
	}
	for _, p := range all {
		last, due := tried[configuration(p)]
		if !due {
			continue
		}
		delete(tried, configuration(p))
		controlPasses(t, p, 1, last)
		controlPasses(t, p, max(uint64(from), last+1), uint64(to))
	}
}

// controlPasses runs some seeds of a bug's configuration without the bug.
func controlPasses(t *testing.T, p *zoo.Patch, from, to uint64) {
	t.Helper()
	if from > to {
		return
	}
	h, err := p.Search(t.Context(), switched(t, nil), t.TempDir(), from, to-from+1)
	if err != nil {
		t.Fatal(err)
	}
	if h.Failure != nil || h.Seeds != to-from+1 {
		t.Errorf("%s without a bug, seeds %d-%d: %+v; %s", p.Hunt(), from, to, h.Failure, h.Problem)
	}
}

// A visit finds every bug from five base seeds, shrinks each failure, and finds nothing in 500 seeds without the bug.
func TestSweepZooVisit(t *testing.T) {
	testlevel.ReleaseOnly(t, "five hunts of each bug, and controls of 500 seeds")
	t.Parallel()
	v := &zoo.Visit{Root: root(t), Patches: patches(t), Bases: bases(t), CPU: time.Minute, Shrink: true, Progress: t.Logf}
	v.Prebuilt(func(p *zoo.Patch) string { return switched(t, p) })
	rep, err := v.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range rep.Bugs {
		for _, h := range b.Hunts {
			t.Logf("%s from %d: %d seeds, %v of processor time", b.Name, h.Base, h.Seeds, time.Duration(h.CPUNS))
			if !h.Found {
				t.Errorf("%s from %d: %s", b.Name, h.Base, h.Problem)
			} else if h.Failure.Small == nil {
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
