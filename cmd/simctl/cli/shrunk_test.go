package cli_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

// A search that is cut short says so, and its command goes on from the plan so far. The result lists the
// parameters that changed, and names the first plan, with which fixed compares it.
func TestShrinkGoesOn(t *testing.T) {
	testlevel.Costly(t)
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	want := func(code int, line string, texts ...string) string {
		t.Helper()
		r := in.run(strings.Fields(line)...)
		for _, text := range texts {
			if r.code != code || !strings.Contains(r.stdout+r.stderr, text) {
				t.Fatalf("%s: exit %d, want %d and %q\n%s%s", line, r.code, code, text, r.stdout, r.stderr)
			}
		}
		return r.stdout
	}
	in.run("run", "stale-read", "--out", "whole.yaml")
	want(2, "shrink whole.yaml --records 1e6", "want a whole number")
	want(0, "explain whole.yaml --records 1000 -o cut.yaml", "Shrinking was cut short", " explain cut.yaml -o cut-small.yaml\n")
	want(0, "shrink whole.yaml --records 1000 -o cut.yaml", "Shrinking was cut short: its budget of 1,000 records ran out.\n", " shrink cut.yaml -o cut-small.yaml\n")
	if out := want(0, "shrink cut.yaml -o small.yaml", "params: ", "clients 4 → "); strings.Contains(out, "cut short") {
		t.Errorf("the search has ended by itself:\n%s", out)
	}
	want(0, "explain whole.yaml", "\nparams: ", "clients 4 → ")

	const doubt = "The original plan, whole.yaml, passes, so this may be another failure"
	if out := want(1, "fixed small.yaml", "not fixed"); strings.Contains(out, doubt) {
		t.Errorf("the original fails too:\n%s", out)
	}
	small, err := os.ReadFile(filepath.Join(in.dir, "small.yaml"))
	in.do(err)
	in.do(os.WriteFile(filepath.Join(in.dir, "hidden.yaml"), regexp.MustCompile(`(?s)faults:.*workload:`).ReplaceAll(small, []byte("faults: []\nworkload:")), 0o644))
	want(3, "fixed hidden.yaml", "its original, whole.yaml, still violates")
	hidden, err := os.ReadFile(filepath.Join(in.dir, "hidden.yaml"))
	in.do(err)
	in.do(os.WriteFile(filepath.Join(in.dir, "unmeasured.yaml"), regexp.MustCompile(`(near|seeds): \{broken: \d+`).ReplaceAll(hidden, []byte("$1: {broken: 0")), 0o644))
	want(3, "fixed unmeasured.yaml --for 1ns", "its original, whole.yaml, still violates")

	whole := filepath.Join(in.dir, "whole.yaml")
	data, err := os.ReadFile(whole)
	in.do(err)
	in.do(os.WriteFile(whole, regexp.MustCompile(`(?s)faults:.*`).ReplaceAll(data, []byte("faults: []\n")), 0o644))
	want(1, "fixed small.yaml", "not fixed", doubt, "The shrunk plan has other parameters: ")
	in.do(os.Remove(whole))
	want(1, "fixed small.yaml", "original plan", "not run", "original: whole.yaml: the file is missing")
}
