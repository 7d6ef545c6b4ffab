package cli_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

// script is a program that stands for another simctl.
func script(t *testing.T, dir, text string) string {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skip("Windows cannot start a shell script")
	}
	path := filepath.Join(dir, "other")
	if err := os.WriteFile(path, []byte("#!/bin/sh\n"+text+"\n"), 0o777); err != nil {
		t.Fatal(err)
	}
	return path
}

// A simctl and a scenario without the bug show the step in which a minority takes the lead.
func TestExplainAgainst(t *testing.T) {
	testlevel.Costly(t)
	dir := t.TempDir()
	in := &invocation{t: t, dir: dir, real: true}
	fixed := script(t, dir, "sed 's/scenario: even-cluster/&-majority/' $2 > fixed.yaml && exec "+simctlPath+" export fixed.yaml $3 $4")
	for other, marks := range map[string][2]string{
		"even-cluster-majority": {"even-cluster", "even-cluster-majority"},
		fixed:                   {"this build", "other"},
	} {
		r := in.run("explain", "even-cluster", "--seed", "1", "--against", other)
		_, afterSteps, _ := strings.Cut(r.stdout, "✗")
		here, there, found := "", "", false
		for line := range strings.Lines(r.stdout) {
			if strings.HasPrefix(line, "Later differences") {
				break
			} else if strings.HasPrefix(line, "< ") {
				here = line
			} else if strings.HasPrefix(line, "> ") {
				there, found = line, true
			}
		}
		if r.code != 0 || !found || !strings.Contains(here, "→ role leader") || !strings.HasSuffix(here, "  ("+marks[0]+")\n") ||
			strings.Contains(there, "role leader") || !strings.HasSuffix(there, "  ("+marks[1]+")\n") || strings.Count(afterSteps, "\n") > 24 {
			t.Errorf("--against %s: exit %d\n%s%s", other, r.code, r.stdout, r.stderr)
		}
	}
	var doc struct {
		Against struct {
			Verdict string
			Step    struct{ Only string } `json:"first_step"`
		}
	}
	r := in.run("explain", "even-cluster", "--seed", "1", "--against", "even-cluster-majority", "--json")
	if err := json.Unmarshal([]byte(r.stdout), &doc); err != nil || doc.Against.Verdict != "holds" || doc.Against.Step.Only != "A" {
		t.Errorf("%v: %+v", err, doc)
	}
	if r := in.run("explain", "even-cluster", "--seed", "1", "--against", simctlPath); r.code != 0 || !strings.Contains(r.stdout, filepath.Base(simctlPath)+" does not pass this plan either") {
		t.Errorf("the same build: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
}

// What is no simctl costs no explanation.
func TestExplainAgainstOtherPrograms(t *testing.T) {
	for text, want := range map[string]string{
		"echo hello": "is not a simctl",
		"exit 7":     "is not a simctl",
		`printf "a note\nsimctl: $2:5:1: there is no key calm" >&2; exit 2`: "rejects the shrunk plan: small.yaml:5:1",
	} {
		dir := t.TempDir()
		r := fixtureIn(t, dir).run("explain", "doomed", "--against", script(t, dir, text))
		if r.code != 2 || !strings.Contains(r.stderr, want) || !strings.Contains(r.stdout, "✗ 2 ") {
			t.Errorf("%s: exit %d, want 2 and %q\n%s%s", text, r.code, want, r.stdout, r.stderr)
		}
	}
}

// What cannot be compared is refused before the search.
func TestExplainAgainstNothing(t *testing.T) {
	for other, want := range map[string]string{
		"":         "want a simctl without the bug",
		"doomed":   "that is the scenario to explain",
		"clam":     `did you mean "calm"?`,
		"./simctl": "cannot read ./simctl",
		os.DevNull: "is not a program",
		"/":        "the sources of this program are needed",
	} {
		if r := on(t, "explain", "doomed", "--against", other); r.code != 2 || !strings.Contains(r.stderr, want) || r.stdout != "" {
			t.Errorf("--against %q: exit %d, want 2 and %q\n%s%s", other, r.code, want, r.stdout, r.stderr)
		}
	}
}

// A bug in the clients stays out of the small plan, if a flag or the comparison calls for that.
func TestSweepKeepClients(t *testing.T) {
	sweep.Only(t)
	for args, want := range map[string]string{
		"shrink":                    "workload:\n",
		"shrink --keep-clients":     "workload: {c1: ",
		"explain --keep-clients":    "workload: {c1: ",
		"explain --against es":      "workload: {c1: ",
		"explain --against ./other": "workload:\n", // has the bug, too
	} {
		in := &invocation{t: t, dir: t.TempDir(), real: true}
		script(t, in.dir, "exec "+simctlPath+` "$@"`)
		r := in.run(strings.Fields(args + " es-naive --seed 1 -o small.yaml")...)
		plan, err := os.ReadFile(filepath.Join(in.dir, "small.yaml"))
		if r.code != 0 || err != nil || !strings.Contains(string(plan), want) {
			t.Errorf("%s: exit %d, %v, want %q in\n%s%s", args, r.code, err, want, plan, r.stderr)
		}
	}
}
