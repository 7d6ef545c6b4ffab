package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A clone is a git repository in a temporary folder.
type clone struct {
	t   *testing.T
	dir string
}

func newClone(t *testing.T, files map[string]string) clone {
	c := clone{t, t.TempDir()}
	for name, text := range files {
		c.append(name, text)
	}
	c.run("git init -q && git add -A && git -c user.name=test -c user.email=test commit -q --no-gpg-sign -m first")
	return c
}

func (c clone) append(name, text string) {
	c.t.Helper()
	path := filepath.Join(c.dir, name)
	before, _ := os.ReadFile(path) // it may be new
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		c.t.Fatal(err)
	}
	if err := os.WriteFile(path, append(before, text...), 0o600); err != nil {
		c.t.Fatal(err)
	}
}

// run returns the output of a script, in which $CI is this repository's .ci.
func (c clone) run(script string, env ...string) string {
	c.t.Helper()
	ci, err := filepath.Abs("..")
	if err != nil {
		c.t.Fatal(err)
	}
	cmd := exec.Command("bash", "-euo", "pipefail", "-c", script)
	cmd.Dir = c.dir
	cmd.Env = slices.Concat(os.Environ(), []string{"CI=" + ci}, env)
	out, err := cmd.CombinedOutput()
	if err != nil {
		c.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return string(out)
}

func TestAllSeedsRepeatsOnlyTheSweepsWhoseSourcesChanged(t *testing.T) {
	c := newClone(t, map[string]string{
		"go.mod":          "module m\n",
		"README.md":       "read by no sweep",
		"docs/page.md":    "read by one",
		"lessons/one.md":  "no page of the manual",
		"other/a_test.go": "package other\n",
		"p/p.go":          "package p\n",
		"p/p_test.go": `package p; import ("os"; "testing")
			func TestSweepPlain(t *testing.T) {}
			func TestSweepPage(t *testing.T) { os.ReadFile("../docs/page.md") }`,
	})
	passed := regexp.MustCompile(`passed in \d+s: m/p TestSweep(\w+)`)
	for _, step := range []struct{ edited, want string }{
		{"", "Page Plain"},
		{"README.md other/a_test.go", ""},
		{"docs/page.md", "Page"},
		{"p/p_test.go", "Page Plain"},
		{"lessons/one.md", "Page Plain"},
	} {
		for name := range strings.FieldsSeq(step.edited) {
			c.append(name, "\n")
		}
		out := c.run(`bash "$CI/allseeds" . ./p`)
		var ran []string
		for _, m := range passed.FindAllStringSubmatch(out, -1) {
			ran = append(ran, m[1])
		}
		slices.Sort(ran)
		events := strings.Count(out, `"Action":"run"`)
		if got := strings.Join(ran, " "); got != step.want || events != 2 {
			t.Errorf("after an edit of %q it ran %q and printed the events of %d sweeps, want %q and 2:\n%s", step.edited, got, events, step.want, out)
		}
	}
}
