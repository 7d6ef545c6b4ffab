package cli_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"distsim/internal/hunt/engine"
	"distsim/scenarios"
)

// What the real list shows fits a terminal of 80 columns: each scenario takes one line,
// and each problem has a heading that says what it means.
func TestListFitsEightyColumns(t *testing.T) {
	lines := strings.Split(simctl(t, "list").stdout, "\n")
	listed := map[string]int{}
	for _, line := range lines {
		if n := utf8.RuneCountInString(line); n > 80 {
			t.Errorf("%d columns: %s", n, line)
		}
		if words := strings.Fields(line); strings.HasPrefix(line, "    ") && len(words) > 1 {
			listed[words[0]]++
		}
	}
	for _, s := range scenarios.All() {
		if listed[s.Name] != 1 {
			t.Errorf("%s has %d lines, want 1", s.Name, listed[s.Name])
		}
	}
	for _, problem := range engine.Problems() {
		heading, _, _ := strings.Cut(simctl(t, "list", "--problem", problem).stdout, "\n")
		if !strings.HasPrefix(heading, problem+": ") || len(heading) <= len(problem)+10 {
			t.Errorf("the heading %q does not explain %s", heading, problem)
		}
	}
}

func TestListBeginsWithTheMainScenarios(t *testing.T) {
	list := simctl(t, "list").stdout
	want := `(?s)^Start here\n  raft .*?\n  twopc .*?\n  lock .*?\n  split-brain .*?\n  livelock .*?` +
		`\nRaft: .*\n    raft .*\ntwo-phase commit: .*\n    twopc .*\nlocks: .*\n    lock .*\nsplit-brain: .*\nlivelock: `
	if !regexp.MustCompile(want).MatchString(list) {
		t.Errorf("want %s in\n%s", want, list)
	}
}

// The name of a scenario shows what --set takes, and what is declared.
func TestListOfOneScenario(t *testing.T) {
	r := simctl(t, "list", "stale-read")
	for _, want := range []string{"\nnodes ", "3 to 99", "clients  ", "\nlinearizable  fails on some seeds\n", "simctl run stale-read --set nodes="} {
		if r.code != 0 || !strings.Contains(r.stdout, want) {
			t.Errorf("exit %d, want %q in\n%s%s", r.code, want, r.stdout, r.stderr)
		}
	}
	if one := decode[listDocument](t, simctl(t, "list", "stale-read", "--json").stdout); len(one) != 1 || one[0].Name != "stale-read" || len(one[0].Params) == 0 {
		t.Errorf("--json: got %+v", one)
	}
}

// A broken scenario and its fix are in one paragraph, the broken one above.
func TestListShowsFixesBesideBrokenOnes(t *testing.T) {
	paragraphs := strings.Split(simctl(t, "list").stdout, "\n\n")
	for _, s := range scenarios.All() {
		values, err := s.Resolve(nil)
		if err != nil {
			t.Fatal(err)
		}
		always := slices.ContainsFunc(s.Declare(values).Properties, func(d scenarios.Declared) bool { return d.Promise == scenarios.AlwaysFails })
		if !always || s.Vary != nil {
			continue
		}
		pair := slices.ContainsFunc(paragraphs, func(p string) bool {
			broken, fixes, _ := strings.Cut(p, "  passes:\n")
			broken, _, _ = strings.Cut(broken, "  fails on some seeds:\n")
			return strings.Contains(broken, "  always fails:\n") && strings.Contains(broken, "    "+s.Name+" ") && strings.Contains(fixes, "    "+s.Twin+" ")
		})
		if !pair {
			t.Errorf("%s has no fix below it, want %s", s.Name, s.Twin)
		}
	}
}
