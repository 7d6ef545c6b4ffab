package zoo_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/describe/compare"
	"distsim/internal/dev/golden"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/explain/account"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/certify"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/internal/zoo"
	"distsim/scenarios"
	"distsim/sim/history/ops"
)

// The base seeds are those of a zoo.Visit: 1, 1000001, and so on.
const baseStride = 1_000_000

// bases is from how many base seeds a bug is hunted.
func bases(t *testing.T) int { return testlevel.Pick(t, 0, 1, 5) }

// find is a failure of a zoo bug: what simctl explain --json says, and what was measured around it.
type find struct {
	counterfactual.Explanation
	Against struct {
		Verdict string           `json:"verdict"`
		Step    *compare.Parting `json:"first_step"`
	} `json:"against"`

	cpu   time.Duration   // of simctl explain
	lines int             // of its outline
	plain bool            // the shrunk plan is
	after certify.Verdict // on the healthy build
}

// unnamed marks a find whose wrong step does not come to light.
const unnamed = "–"

// named says where the step appears that comes out differently without the bug: E in the explanation, A
// only with --against.
func (f *find) named() string {
	s := f.Against.Step
	if s == nil || f.Against.Verdict != "holds" {
		return unnamed
	}
	wrong := s.A
	if wrong == nil {
		wrong = s.B
	}
	listed := func(r account.Row) bool { return r.AtNS == int64(wrong.At) && r.Node == wrong.Node }
	if f.Account.Whole() && slices.ContainsFunc(f.Account.Rows, listed) || slices.ContainsFunc(f.Steps, func(x counterfactual.Step) bool { return x.AtNS == int64(wrong.At) && x.Node == wrong.Node }) {
		return "E"
	}
	return "A"
}

// check holds the n-th find of a bug to the goals that every find meets. Processor time depends on the
// machine, and is only reported.
func (f *find) check(t *testing.T, n int) {
	t.Logf("find %d: %s, %+v, %d lines, %.1f CPU-seconds, wrong step %s, %s", n, f.Property, f.Size, f.lines, f.cpu.Seconds(), f.named(), f.after)
	if most := 25 + len(f.Cycle.Lines()); f.lines > most {
		t.Errorf("find %d: the outline has more than %d lines", n, most)
	}
	if f.named() == unnamed {
		t.Errorf("find %d: no wrong step is named", n)
	}
	if f.after == certify.There {
		t.Errorf("find %d: the healthy build fails, too", n)
	}
}

// checkShares holds many finds to the goals that most meet, and logs the counts for testdata/results/shrinking.md.
func checkShares(t *testing.T, finds []*find) {
	for _, goal := range []struct {
		what    string
		percent int
		met     func(*find) bool
	}{
		{"shrink to a plain plan or to at most 50 steps", 80, func(f *find) bool { return f.plain || f.Account.Steps <= 50 }},
		{"shrink to a plain plan or to at most 100 steps", 95, func(f *find) bool { return f.plain || f.Account.Steps <= 100 }},
		{"have the wrong step in the explanation", 57, func(f *find) bool { return f.named() == "E" }},
		{"are confirmed as fixed", 99, func(f *find) bool { return f.after != certify.Moved }},
	} {
		met := len(slices.DeleteFunc(slices.Clone(finds), func(f *find) bool { return !goal.met(f) }))
		t.Logf("%d of %d finds %s", met, len(finds), goal.what)
		if len(finds) >= 200 && 100*met < goal.percent*len(finds) {
			t.Errorf("fewer than %d%% of the finds %s", goal.percent, goal.what)
		}
	}
}

// row is a find's line in the golden files.
func (f *find) row(bug string) string {
	return fmt.Sprintf("%-34s %-5v %6d %10d %7d  %-4s  %s\n", bug, f.plain, f.Size.Faults, f.Size.Operations, f.Account.Steps, f.named(), f.after)
}

const rowHead = "bug                                plain faults operations   steps  step  without the bug\n"

// simctl runs one, decodes what it prints, and returns its processor time. An exit code is no error.
func simctl(t *testing.T, out any, path string, args ...string) time.Duration {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), path, args...)
	cmd.Dir = t.TempDir()
	text, err := cmd.Output()
	if err != nil && !errors.As(err, new(*exec.ExitError)) {
		t.Fatal(err)
	}
	if err := json.Unmarshal(text, out); err != nil {
		t.Fatalf("%v: %v", args, err)
	}
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
}

// dozen are the bugs that the further runs shrink and explain. They cover every family of scenarios.
var dozen = []int{3, 9, 19, 24, 31, 34, 35, 39, 43, 45, 75, 77}

// inGate are those of them that the gate has.
var inGate = []int{3, 24, 31, 43}

// The first find of each bug from each base seed is shrunk and explained in 25 lines and those of its cycle, the
// comparison with a healthy build names the wrong step, and that build passes the shrunk plan. The results repeat
// exactly, so testdata/explained has those from seed 1, and any change shows in a diff. The gate explains only a few.
func TestSweepZooExplained(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	all := patches(t)
	few := slices.DeleteFunc(slices.Clone(all), func(p *zoo.Patch) bool { return !slices.Contains(dozen, p.Zoo) })
	if len(few) != len(dozen) {
		t.Fatalf("the zoo has only %d of the bugs %v", len(few), dozen)
	}
	if !testlevel.Further(t) {
		few = slices.DeleteFunc(few, func(p *zoo.Patch) bool { return !slices.Contains(inGate, p.Zoo) })
	}
	var every []*find
	for i := range bases(t) {
		base := 1 + i*baseStride
		t.Run(fmt.Sprint("from-", base), func(t *testing.T) {
			const table = "explained/zoo-from-1.txt"
			rows := storedRows(t, table)
			for _, p := range testlevel.Pick(t, nil, few, all) {
				t.Run(p.Name, func(t *testing.T) {
					f := explainFrom(t, p, base)
					f.check(t, i+1)
					every = append(every, f)
					rows[p.Name] = f.row(p.Name)
				})
			}
			text := rowHead
			for _, p := range all {
				text += rows[p.Name]
			}
			if base == 1 {
				golden.Compare(t, table, []byte(text))
			}
		})
	}
	checkShares(t, every)
}

// storedRows returns the lines of a golden table by their bugs.
func storedRows(t *testing.T, table string) map[string]string {
	rows := map[string]string{}
	for line := range strings.Lines(document(t, "testdata/"+table)) {
		bug, _, _ := strings.Cut(line, " ")
		rows[bug] = line
	}
	return rows
}

// shrunkPlan is the golden file with the first find of a bug from seed 1, after shrinking.
func shrunkPlan(p *zoo.Patch) string { return "explained/plans/" + p.Name + ".yaml" }

// The stored plan of every bug repeats its violation with the bug, and passes without it.
func TestSweepZooPlansNeedTheirBugs(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	const remedy = "DISTSIM_LEVEL=release go test ./internal/zoo -run 'ZooExplained/from-1$/^%s$' -update"
	for _, p := range patches(t) {
		t.Run(p.Name, func(t *testing.T) {
			file := filepath.Join(root(t), "testdata", shrunkPlan(p))
			if _, err := os.Stat(file); err != nil {
				t.Fatalf("%v; to write it: "+remedy, err, p.Name)
			}
			property := passesWithoutTheBug(t, file)
			type verdict struct{ Name, Verdict string }
			var replayed struct{ Properties []verdict }
			simctl(t, &replayed, switched(t, p), "run", file, "--json")
			if !slices.Contains(replayed.Properties, verdict{property, "violated"}) && !slices.Contains(replayed.Properties, verdict{property, "stalled"}) {
				t.Errorf("with the bug the plan does not violate %s: %v; to shrink it again: "+remedy, property, replayed.Properties, p.Name)
			}
		})
	}
}

// This plan violates an invariant, and has no restart. Only the checker of further seeds can show that restarts are still tested.
func TestSweepFixOfAnInvariantKeepsItsWitnesses(t *testing.T) {
	sweep.Only(t)
	var after struct{ Verdict certify.Verdict }
	simctl(t, &after, switched(t, nil), "fixed", filepath.Join(root(t), "testdata", "explained", "plans", "10-truncate-always.yaml"), "--json")
	if after.Verdict != certify.Fixed {
		t.Errorf("without the bug: got the verdict %s, want fixed", after.Verdict)
	}
}

func shrinkingPatches(t *testing.T) []*zoo.Patch {
	t.Helper()
	all, err := zoo.ReadDir(filepath.Join("testdata", "shrinking"), scenarios.All())
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// Lowering the parameter restart withdraws Redlock's guarantee, and is the shortest way to the violation that each
// of these bugs causes. Their first failures shrink to plans that pass without the bug all the same.
func TestSweepShrinkingKeepsTheBug(t *testing.T) {
	sweep.Only(t)
	for _, p := range shrinkingPatches(t) {
		t.Run(p.Name, func(t *testing.T) {
			dir, buggy := t.TempDir(), switched(t, p)
			release := testlevel.Pick(t, false, false, true)
			flags := []string{"--seeds", "1-40", fmt.Sprint("--keep-going=", release), "--out", dir, "--json"}
			simctl(t, new(any), buggy, slices.Concat([]string{"hunt"}, p.Hunt(), flags)...)
			found, err := filepath.Glob(filepath.Join(dir, "*.yaml"))
			if least := testlevel.Pick(t, 1, 1, 3); err != nil || len(found) < least {
				t.Fatalf("found %v, %v; want %d failures or more", found, err, least)
			}
			for _, file := range found[:min(len(found), testlevel.Pick(t, 1, 1, 5))] {
				small := filepath.Join(t.TempDir(), "small.yaml")
				if out, err := exec.CommandContext(t.Context(), buggy, "shrink", file, "-o", small).CombinedOutput(); err != nil {
					t.Fatalf("%v\n%s", err, out)
				}
				passesWithoutTheBug(t, small)
			}
		})
	}
}

// passesWithoutTheBug runs a shrunk plan on the correct code, which is this test's. The property that it was shrunk
// for must hold, and must be one that has to. It returns that property.
func passesWithoutTheBug(t *testing.T, file string) string {
	t.Helper()
	data, plan := must(os.ReadFile(file)), readPlan(t, file)
	s, _ := scenarios.Find(scenarios.All(), plan.Scenario)
	r, err := s.Run(plan, scenarios.Options{})
	if err != nil {
		t.Fatal(err)
	}
	property := plan.Expect.Properties[0].Name
	if promise := run.Promised(r.Result.Declared, property); promise != run.Holds || r.Result.OutsideModel != nil {
		t.Errorf("%s %v in the shrunk plan; outside the fault model: %v\n%s", property, promise, r.Result.OutsideModel, data)
	}
	for _, p := range r.Result.Properties {
		if p.Undeclared() {
			t.Errorf("without the bug the shrunk plan violates %s:\n%s", p.Name, data)
		}
	}
	return property
}

func readPlan(t *testing.T, file string) faults.Plan {
	t.Helper()
	plan, err := planfile.DecodeFor(file, must(os.ReadFile(file)), func(name string) ops.Vocabulary {
		s, _ := scenarios.Find(scenarios.All(), name)
		return s.Operations
	})
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

// firstFailure hunts a bug from a base seed, and returns the file of the plan.
func firstFailure(t *testing.T, p *zoo.Patch, base int) string {
	file := filepath.Join(t.TempDir(), "found.yaml")
	if err := os.WriteFile(file, hunted(t, p, base).Plan(), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// explainFrom explains the first failure from a base seed, and tries its small plan without the bug.
func explainFrom(t *testing.T, p *zoo.Patch, base int) *find {
	f, found, healthy := &find{}, firstFailure(t, p, base), switched(t, nil)
	small := filepath.Join(filepath.Dir(found), "small.yaml") // it has the relative path of its original
	f.cpu = simctl(t, f, switched(t, p), "explain", found, "--against", healthy, "--json", "-o", small)
	passesWithoutTheBug(t, small)
	text := must(exec.CommandContext(t.Context(), switched(t, p), "explain", small).Output())
	outline, _, _ := strings.Cut(string(text), "\n\n")
	f.lines, f.plain = strings.Count(outline, "\n")+1, reduce.IsPlain(readPlan(t, small))
	if base == 1 {
		golden.Compare(t, shrunkPlan(p), must(os.ReadFile(small)))
	}
	var after struct{ Verdict certify.Verdict }
	simctl(t, &after, healthy, "fixed", small, "--json")
	f.after = after.Verdict
	return f
}
