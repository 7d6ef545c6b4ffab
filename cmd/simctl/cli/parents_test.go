package cli_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestOutputsGetTheirMissingFolders(t *testing.T) {
	for line, want := range map[string]string{
		"hunt broken --seed 7 --out a/b/c":            "a/b/c/broken-7.yaml",
		"hunt broken --seed 7 --html a/b/c":           "a/b/c/index.html",
		"hunt calm --seeds 1-2 --junit a/b/sim.xml":   "a/b/sim.xml",
		"run calm --out a/b/plan.yaml":                "a/b/plan.yaml",
		"run calm --html a/b/run.html":                "a/b/run.html",
		"shrink flaky --seed 5 -o a/b/small.yaml":     "a/b/small.yaml",
		"export calm --format jsonl -o a/b/run.jsonl": "a/b/run.jsonl",
	} {
		dir := t.TempDir()
		r := fixtureIn(t, dir).run(strings.Fields(line)...)
		if _, err := os.Stat(filepath.Join(dir, want)); err != nil || r.code > 1 {
			t.Errorf("%s: exit %d, %v\n%s", line, r.code, err, r.stderr)
		}
	}
}

func TestACommandThatWritesNothingLeavesNoFolders(t *testing.T) {
	for _, line := range []string{"hunt calm --seeds 1-2 --out a/b/c", "shrink calm -o a/b/small.yaml"} {
		dir := t.TempDir()
		r := fixtureIn(t, dir).run(strings.Fields(line)...)
		if left, err := os.ReadDir(dir); err != nil || len(left) > 0 || r.code > 1 {
			t.Errorf("%s: exit %d, left %v, %v\n%s", line, r.code, left, err, r.stderr)
		}
	}
}
