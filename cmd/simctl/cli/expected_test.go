package cli_test

import (
	"io/fs"
	"os"
	"strings"
	"testing"

	"distsim/internal/plan/planfile"
)

func TestReplayPrintsTheTraceOnlyIfAsked(t *testing.T) {
	const replay = "replay broken --seed 7 --set asks=2 "
	plain := on(t, strings.Fields(replay)...).stdout
	if !strings.HasPrefix(plain, "broken, seed 7: FAIL") || strings.Contains(plain, "n1 c1 boot") {
		t.Errorf("want the verdict first, and no trace:\n%s", plain)
	}
	for _, flags := range []string{"--trace", "-v", "--from 0s", "--width 100"} {
		if got := on(t, strings.Fields(replay+flags)...).stdout; !strings.Contains(got, "n1 c1 boot") {
			t.Errorf("%s: no trace in\n%s", flags, got)
		}
	}
}

func TestHuntExplainsItsFirstFailure(t *testing.T) {
	for flags, want := range map[string]bool{"": true, "--keep-going": true, "--no-explain": false, "--json": false} {
		in := fixtureIn(t, t.TempDir())
		r := in.run(strings.Fields("hunt broken --seeds 20 -o found " + flags)...)
		small, _ := fs.Glob(os.DirFS(in.dir), "found/*-small.yaml")
		if r.code != 1 || strings.Contains(r.stdout, "Seed 7, shrunk to 0 faults, 1 operation") != want || (len(small) == 1) != want {
			t.Errorf("%q: exit %d and the shrunk plans %v; want one with its outline: %v\n%s%s", flags, r.code, small, want, r.stdout, r.stderr)
		}
	}
}

func TestADashIsStandardOutput(t *testing.T) {
	for _, command := range []string{"run", "shrink", "explain"} {
		r := on(t, command, "broken", "--seed", "7", "-o", "-")
		if _, err := planfile.Decode("stdout", []byte(r.stdout)); err != nil || !strings.Contains(r.stderr, "wrong answer") {
			t.Errorf("%s: %v; want only the plan in\n%s\nand the report in\n%s", command, err, r.stdout, r.stderr)
		}
	}
	for args, want := range map[string]string{
		"hunt calm -o -":                      "want a directory",
		"run calm -o - --html -":              "another flag",
		"run calm -o - --json":                "--json also writes",
		"explain broken --seed 7 -o - --json": "name a file",
	} {
		refuses(t, on(t, strings.Fields(args)...), want)
	}
}

func TestJUnitTextHasTheViolationOfASavedPlan(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	in.run("run", "broken", "--seed", "7", "-o", "saved/seven.yaml")
	r := in.run("hunt", "broken", "--seeds", "1", "--plans", "saved", "--junit", "-")
	if !strings.Contains(r.stdout, ">c1#1 got the wrong answer (answered)") {
		t.Errorf("no element begins with the violation:\n%s%s", r.stdout, r.stderr)
	}
}

func TestHelpFindsASubcommand(t *testing.T) {
	if got, want := on(t, "help", "exercise", "check"), on(t, "exercise", "check", "--help"); got != want || got.code != 0 {
		t.Errorf("got %+v, want %+v", got, want)
	}
	refuses(t, on(t, "help", "exercise", "chek"), `did you mean "check"`)
}

func TestListShowsTheBugs(t *testing.T) {
	if _, bugs, _ := strings.Cut(simctl(t, "list", "raft").stdout, "Protocol.Bug"); !strings.Contains(bugs, "smaller-quorum") {
		t.Errorf("the bugs lack smaller-quorum: %q", bugs)
	}
	_, bugs, _ := strings.Cut(simctl(t, "list", "twopc").stdout, "Protocol.Bug")
	for _, want := range []string{"forgetful-coordinator", "only in memory (needs decisions=alone)", "majority (needs decisions=raft)"} {
		if !strings.Contains(bugs, want) {
			t.Errorf("the bugs of twopc lack %q: %q", want, bugs)
		}
	}
}
