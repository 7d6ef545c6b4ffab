package cli_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Plans and exported runs compare with each other.
func TestDiff(t *testing.T) {
	dir := t.TempDir()
	in := fixtureIn(t, dir)
	must := func(args ...string) {
		t.Helper()
		if r := in.run(args...); r.code != 0 {
			t.Fatalf("%v: exit %d\n%s", args, r.code, r.stderr)
		}
	}
	must("run", "calm", "--seed", "3", "--out", "a.yaml")
	must("run", "calm", "--seed", "3", "--set", "asks=5", "--out", "b.yaml")
	must("export", "a.yaml", "--format", "jsonl", "-o", "a.jsonl")
	if r := in.run("diff", "a.yaml", "a.jsonl"); r.code != 0 || !strings.HasPrefix(r.stdout, "The runs are identical\n") {
		t.Errorf("exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	for _, a := range []string{"a.yaml", "a.jsonl"} {
		r := in.run("diff", a, "b.yaml")
		for _, want := range []string{"only in B: c1", "input: asks 4 | 5", "nothing more happens", "c1#5 "} {
			if !strings.Contains(r.stdout, want) {
				t.Errorf("%q is missing in\n%s", want, r.stdout)
			}
		}
		if lines := strings.Count(r.stdout, "\n"); r.code != 1 || lines > 25 {
			t.Errorf("exit %d, want 1, and %d lines, want 25 at most\n%s", r.code, lines, r.stderr)
		}
	}
	var doc struct {
		Headline string
		Equal    bool
		Step     struct{ Only string } `json:"first_step"`
	}
	r := in.run("diff", "a.yaml", "b.yaml", "--json")
	if err := json.Unmarshal([]byte(r.stdout), &doc); err != nil || r.code != 1 || doc.Equal || doc.Step.Only != "B" || doc.Headline == "" {
		t.Errorf("exit %d, %v, %+v\n%s", r.code, err, doc, r.stdout)
	}
}

// What cannot be compared is said in a line.
func TestDiffBadInput(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"cut.jsonl": `{"format":"distsim-run","version":1,"records":1}` + "\n",
		"old.jsonl": `{"format":"distsim-run","version":9}` + "\n",
		"notes":     "see you at nine\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	for line, want := range map[string]string{
		"cut.jsonl":                     "needs two files",
		"cut.jsonl notes":               "the file ends too early",
		"old.jsonl notes":               "export it again",
		"notes cut.jsonl":               "notes:1",
		"nowhere.yaml cut.jsonl":        "cannot read nowhere.yaml",
		"cut.jsonl cut.jsonl cut.jsonl": "unexpected argument",
	} {
		r := fixtureIn(t, dir).run(append([]string{"diff"}, strings.Fields(line)...)...)
		if r.code != 2 || !strings.Contains(r.stderr, want) || r.stdout != "" {
			t.Errorf("diff %s: exit %d, want 2 and %q in\n%s%s", line, r.code, want, r.stderr, r.stdout)
		}
	}
}
