//go:build unix

package main

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
	"distsim/internal/zoo"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func allBugs(t *testing.T) (root string, bugs []*bug) {
	t.Helper()
	root = must(zoo.Root(t.Context(), ""))
	_, bugs, err := merge(root)
	if err != nil {
		t.Fatal(err)
	}
	return root, bugs
}

func TestEveryBugCanBeSwitched(t *testing.T) {
	testlevel.Costly(t)
	_, bugs := allBugs(t)
	for _, b := range bugs {
		if b.problem != "" || len(b.job.Funcs) == 0 {
			t.Errorf("%s patches the functions %v: %s", b.name, b.job.Funcs, b.problem)
		}
	}
	if _, err := selected(bugs, []string{"zoo"}, []string{"TagReused"}); err == nil {
		t.Error("a bug of another set was selected without an error")
	}
}

func TestHeaderMayNameAFixtureAndABlackBoxHunt(t *testing.T) {
	file := filepath.Join(t.TempDir(), "101-bug.patch")
	for line, want := range map[string]bool{"": false, "Hunt: black-box\n": true} {
		text := "Zoo: 101\nShows: a\nSource: b\nScenario: vr\n" + line + "Breaks: linearizable\n\ndiff --git a/x.go b/x.go\n"
		if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		if job := must(readPatch(file, "heldout")).job; job.Scenario != "vr" || job.BlackBox != want {
			t.Errorf("with %q: got %+v", line, job)
		}
	}
}

// A second evaluation takes the run from the cache, and prints the same.
func TestSweepEvaluation(t *testing.T) {
	testlevel.FurtherOnly(t)
	o := options{cache: t.TempDir(), sets: "fixtures", bugs: "DuplicatesCount", seeds: 1, jobs: 1, explain: true}
	var first, second strings.Builder
	if err := evaluate(t.Context(), o, &first); err != nil {
		t.Fatal(err)
	}
	if !regexp.MustCompile(`(?m)^DuplicatesCount +[1-9]\d*/\d+ `).MatchString(first.String()) {
		t.Errorf("no row with faulty steps:\n%s", &first)
	}
	o.cached, o.seeds = true, 2
	if err := evaluate(t.Context(), o, &second); err != nil {
		t.Fatal(err)
	}
	if cpu := regexp.MustCompile(`\d+\.\d *`); cpu.ReplaceAllString(first.String(), "") != cpu.ReplaceAllString(second.String(), "") {
		t.Errorf("first:\n%s\nfrom the cache:\n%s", &first, &second)
	}
}

// A plan from the merged build has the same trace hash in a simctl with that one patch.
func TestSweepMergedBuildRunsLikeThePatchedOne(t *testing.T) {
	testlevel.ReleaseOnly(t, "builds a simctl for each bug; the zoo's tests compare one merged bug")
	root, bugs := allBugs(t)
	bugs = must(selected(bugs, []string{"zoo"}, nil))
	o := options{cache: t.TempDir(), sets: "zoo", seeds: 1, jobs: runtime.GOMAXPROCS(0)}
	if err := evaluate(t.Context(), o, new(strings.Builder)); err != nil {
		t.Fatal(err)
	}
	for _, b := range bugs {
		t.Run(b.name, func(t *testing.T) {
			simctl, plan := filepath.Join(t.TempDir(), "simctl"), b.files(o.cache, 1)+".yaml"
			if err := b.patch.Build(t.Context(), root, "./cmd/simctl", simctl); err != nil {
				t.Fatal(err)
			}
			out, _ := exec.CommandContext(t.Context(), simctl, "replay", plan, "--json").Output() // exits with 1 after a violation
			want := regexp.MustCompile(`hash: ([0-9a-f]{16})`).FindSubmatch(bytes.ReplaceAll(must(os.ReadFile(plan)), []byte(`"`), nil))
			if want == nil || !regexp.MustCompile(`"trace_hash": ?"`+string(want[1])).Match(out) {
				t.Errorf("the plan has %q, but the replay prints:\n%s", want, out)
			}
		})
	}
}
