package cli_test

import (
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

// capped runs a shell command, in which simctl is the real one, with 4 GB of address space.
func capped(t *testing.T, dir, script string) result {
	t.Helper()
	cmd := exec.Command("sh", "-c", `ulimit -v 4000000; simctl() { "$0" "$@"; }; `+script, simctlPath)
	cmd.Dir = dir
	var stdout, stderr strings.Builder
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	return result{code: exitCode(t, cmd.Run()), stdout: stdout.String(), stderr: stderr.String()}
}

// Huge, endless and deeply nested input is refused in a few words, without running out of memory.
func TestSweepReadersHaveLimits(t *testing.T) {
	sweep.Only(t)
	const header = `{"format":"distsim-run","version":1,"records":1}` + "\n"
	const plan = "version: 1\nseed: 1\nscenario: "
	long, deep := strings.Repeat("x", 100_000), strings.Repeat("[", 100_000)
	for _, c := range []struct{ text, script, want string }{
		{"", "truncate -s 5G f.yaml; simctl run f.yaml", "larger than 8 MiB"},
		{"", "simctl run /dev/zero", "larger than 8 MiB"},
		{plan + deep, "simctl run ./f", "nested deeper"},
		{plan + long, "simctl run ./f", `there is no scenario "xxx`},
		{plan + "raft\nparams: {nodes: " + long + "}", "simctl run ./f", "x…: want a whole number"},
		{plan + "raft\nparams: {" + long + ": 1}", "simctl run ./f", `no parameter "xxx`},
		{header, "truncate -s 5G f; simctl diff ./f ./f", "larger than 2048 MiB"},
		{header, "truncate -s 2G f; simctl diff ./f ./f", "too large for the memory"},
		{header, "cat f /dev/zero | simctl diff /dev/stdin ./f", "line 2: it has more than"},
		{header, "yes '' | cat f - | simctl diff /dev/stdin ./f", "too large for the memory"},
		{header + `{"x":` + deep, "simctl diff ./f ./f", "exceeded max depth"},
		{"", "simctl diff /dev/zero ./f", "neither a plan nor a run"},
		{"", "truncate -s 5G f.md; simctl lesson f.md", "larger than 1 MiB"},
		{"", "simctl lesson --state /dev/zero", "larger than 1 MiB"},
		{deep, "simctl lesson --state f", "exceeded max depth"},
		{"", "simctl lesson split-brain </dev/zero", "a line is longer than"},
		{"", "simctl replay raft --set ops=4 -i </dev/zero", "a line is longer than 1 MiB"},
		{"", "echo module m >go.mod; truncate -s 5G f.patch; simctl zoo f.patch", "larger than 1 MiB"},
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "f"), []byte(c.text), 0o666); err != nil {
			t.Fatal(err)
		}
		if r := capped(t, dir, c.script); r.code != 2 || !strings.Contains(r.stderr, c.want) || len(r.stderr) > 2000 {
			t.Errorf("%s: exit code %d and %.700q, want 2 and %q", c.script, r.code, r.stderr, c.want)
		}
	}
}

func TestJournalHasLimits(t *testing.T) {
	testlevel.Costly(t)
	const hunt = "simctl hunt raft --set ops=4 --seeds 1 --out ."
	dir, journal := t.TempDir(), fmt.Sprintf("raft-%.4x.journal", sha256.Sum256([]byte("hunt raft --seed 1 --set ops=4")))
	for fill, want := range map[string]string{
		"truncate -s 5G ":                         "larger than 64 MiB",
		`head -c 3000000 /dev/zero | tr '\0' , >`: "at most 64 MiB and 1000000 values",
		`head -c 3000000 /dev/zero | tr '\0' [ >`: "exceeded max depth",
	} {
		refuses(t, capped(t, dir, fill+journal+"; "+hunt+" --resume"), want)
		if r := capped(t, dir, hunt); r.code != 0 {
			t.Errorf("%s: a new hunt ends with exit code %d: %.300s", fill, r.code, r.stderr)
		}
	}
}
