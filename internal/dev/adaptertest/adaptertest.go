// Package adaptertest has the sweeps that the adapters of real systems share.
package adaptertest

import (
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"golang.org/x/sync/errgroup"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/plan/planfile"
	"distsim/scenarios"
)

// Repeats runs the first 1,000 seeds of a hunt, and then again in reverse order with more runs than processors.
// Each must have the same trace hash, and violate nothing that the scenario does not declare.
func Repeats(t *testing.T, s *scenarios.Scenario) { RepeatsSeeds(t, s, 1000, 5) }

// RepeatsSeeds is [Repeats] with so many seeds in all, and in the gate's sample.
func RepeatsSeeds(t *testing.T, s *scenarios.Scenario, all, sample int) {
	sweep.Only(t)
	from, to := sweep.Few(t, 0, all, sample)
	hashes := make([]string, to-from+1)
	each(len(hashes), runtime.NumCPU(), func(i int) {
		if r := hunted(t, s, from+i); r != nil {
			hashes[i] = r.TraceHash
			if r.Exit() != 0 {
				p, _ := r.Violated()
				t.Errorf("seed %d: %s %s: %s", from+i, r.Verdict, p.Name, p.Detail)
			}
		}
	})
	t.Logf("seeds %d-%d have run once", from, to)
	each(len(hashes), 2*runtime.NumCPU(), func(i int) {
		i = len(hashes) - 1 - i
		if r := hunted(t, s, from+i); r != nil && r.TraceHash != hashes[i] {
			t.Errorf("seed %d has the hashes %s and %s", from+i, hashes[i], r.TraceHash)
		}
	})
}

// A Bug is one that a release has, and a later one does not.
type Bug struct {
	Plan     string // the file of a shrunk run; its parameter "release" has the bug
	Property string // that it violates
	Fixed    string // the later release; "": none has a fix yet
	Seeds    int    // within which a hunt finds the bug

	Set []string // what that hunt sets beside the release, as name=value
}

// Check replays the plan, which must violate the property, but not on the fixed release. A hunt must not
// find it there either. Another Go version or system layer can give the goroutines another order, so that the plan
// has to be found again.
func (b Bug) Check(t *testing.T, s *scenarios.Scenario) {
	if sweep.Only(t); b.Fixed != "" {
		testlevel.ReleaseOnly(t, "builds old releases, which takes minutes")
	}
	plan, err := planfile.Read(b.Plan)
	if err != nil {
		t.Fatal(err)
	}
	property := b.Property
	if !violates(report(t, s, plan, scenarios.Options{}), property) {
		t.Errorf("%s no longer violates %q; replace it by hunting %d seeds of its release, with %q", b.Plan, property, b.Seeds, b.Set)
	}
	if b.Fixed == "" {
		return
	}
	if violates(replayed(t, s, plan, b.Fixed), property) {
		t.Errorf("%s violates %q on %s, which has the fix", b.Plan, property, b.Fixed)
	}
	if seed := b.hunt(t, s, b.Fixed, property); seed != 0 {
		t.Errorf("seed %d violates %q on %s, which has the fix", seed, property, b.Fixed)
	}
}

// hunt returns a seed that violates a property, or 0.
func (b Bug) hunt(t *testing.T, s *scenarios.Scenario, release, property string) int64 {
	given := []scenarios.Value{{Name: "release", Text: release}}
	for _, set := range b.Set {
		name, text, _ := strings.Cut(set, "=")
		given = append(given, scenarios.Value{Name: name, Text: text})
	}
	var found atomic.Int64
	each(b.Seeds, runtime.NumCPU(), func(i int) {
		if found.Load() == 0 && violates(hunted(t, s, i+1, given...), property) {
			found.Store(int64(i + 1))
		}
	})
	return found.Load()
}

// violates counts violations of safety and of liveness.
func violates(r *scenarios.Report, property string) bool {
	return r != nil && slices.ContainsFunc(r.Properties, func(p scenarios.PropertyReport) bool {
		return p.Name == property && (p.Verdict == "violated" || p.Verdict == "stalled")
	})
}

// hunted runs a seed as simctl hunt does. After an error it returns nil.
func hunted(t *testing.T, s *scenarios.Scenario, seed int, given ...scenarios.Value) *scenarios.Report {
	values, err := s.Shape(uint64(seed), given)
	if err != nil {
		t.Error(err)
		return nil
	}
	plan := faults.Plan{Version: faults.Version, Seed: uint64(seed)}
	for _, v := range values {
		plan.Params = append(plan.Params, faults.Param{Name: v.Name, Value: v.Text})
	}
	return report(t, s, plan, scenarios.Options{Drawn: true})
}

func replayed(t *testing.T, s *scenarios.Scenario, plan faults.Plan, release string) *scenarios.Report {
	plan.Params = append(slices.Clone(plan.Params), faults.Param{Name: "release", Value: release}) // the last one counts
	return report(t, s, plan, scenarios.Options{})
}

func report(t testing.TB, s *scenarios.Scenario, plan faults.Plan, opt scenarios.Options) *scenarios.Report {
	r, err := s.Run(plan, opt)
	if err != nil {
		t.Errorf("seed %d: %v", plan.Seed, err)
		return nil
	}
	return r.Report
}

// each calls f for 0 to n-1, on several goroutines.
func each(n, goroutines int, f func(i int)) {
	var g errgroup.Group
	g.SetLimit(goroutines)
	for i := range n {
		g.Go(func() error { f(i); return nil })
	}
	_ = g.Wait() // none fails
}
