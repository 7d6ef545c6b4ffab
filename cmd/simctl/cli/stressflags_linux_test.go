//go:build amd64 || arm64

package cli_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
)

// stressWith runs the command in the folder of the test packages, with more variables.
func stressWith(t *testing.T, env, args string) (output string, code int) {
	t.Helper()
	cmd := exec.Command(simctlPath, strings.Fields("stress "+args)...)
	cmd.Dir, cmd.Env = "../internal/stress/testdata", append(os.Environ(), strings.Fields(env)...)
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return string(out), cmd.ProcessState.ExitCode()
}

func TestSweepStressTakesTheFlagsOfGoTest(t *testing.T) {
	sweep.Only(t)
	settings := filepath.Join(t.TempDir(), "env")
	if err := os.WriteFile(settings, []byte("GOFLAGS=-tags=slow -run=Tagged\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		env, args string
		code      int
		want      string
	}{
		{"STORE_KIND=disk", "./broken", 2, `1 package cannot run\), 3 of 4 tests passed.*--env STORE_KIND\n.*undefined: missing`},
		{"STORE_KIND=disk", "-env STORE_KIND -skip Register distsim/internal/guests/suite", 0, `PASS, 3 of 3 tests passed`},
		{"GOFLAGS= GOENV=" + settings, "-v", 0, `1 of 1 test passed.*--- PASS: TestTagged`},
		{"", "-v -short -run Short -- -size=2", 0, `: true 2\n`},
		{"", "./features/testdata/sub/...", 2, `sub/... matches no package`},
		{"", "./after -run Idle -json", 0, `always left idle`},
		{"", "--leaks some", 2, `want on, all or off`},
		{"", "-args -absent", 2, `not defined: -absent`},
		{"", "-count=2 --json", 1, `"go_test": 0.*--real-machine compares`},
		{"", "-count=2 --real-machine", 1, `2 of 4 tests failed.*has left a name\n[^\n]*with go test too.*registered twice\n[^\n]*with go test too`},
		{"", "-shuffle=on -failfast -j1", 1, `1 of 4 tests failed[^\n]*\([2-9] runs`},
		{"", "-shuffle=on -json", 1, `"Action":"fail","Package":"[^"]*/habits","Test":"TestStartsEmpty"`},
		{"", "-shuffle=on ./broken -junit /dev/stdout", 1, `tests="4" failures="1" errors="0" skipped="1".*errors="1"`},
	} {
		out, code := stressWith(t, c.env, "./habits --seeds 1-12 "+c.args)
		if code != c.code || !regexp.MustCompile("(?s)"+c.want).MatchString(out) {
			t.Errorf("%s: exit code %d, want %d and %s in\n%s", c.args, code, c.code, c.want, out)
		}
	}
}

func TestSweepStressReplayNeedsNoEnvironment(t *testing.T) {
	sweep.Only(t)
	out, _ := stressWith(t, "GOFLAGS=-short", "./habits -tags slow -shuffle on --env STORE_KIND=disk --seeds 1-12 --json -args -size=2")
	m := regexp.MustCompile(`(?s)"hash": "(\w+)".*?"replay": "\S+ stress ([^"]+)"`).FindStringSubmatch(out)
	if m == nil {
		t.Fatalf("no failure in\n%s", out)
	}
	if out, code := stressWith(t, "", strings.ReplaceAll(m[2], "'", "")); code != 1 || !strings.Contains(out, "trace hash: "+m[1]) {
		t.Errorf("%s: exit code %d, want 1 and the hash %s\n%s", m[2], code, m[1], out)
	}
}

func TestSweepStressNamesSubtests(t *testing.T) {
	sweep.Only(t)
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"-run WithTool", 1, `\nTestSuiteWithTool/flaky: assertion in .*--run '\^TestSuiteWithTool\$/\^flaky\$'.*/tool: unsupported.*the same cause in 1 more test: TestSuiteWithTool/tool\n`},
		{"-run WithTool -json", 1, `"Action":"fail",[^\n]*"Test":"TestSuiteWithTool".*"Action":"fail",[^\n]*"Test":"TestSuiteWithTool/flaky".*"Action":"skip",[^\n]*/tool"`},
		{"-run WithTool --junit /dev/stdout", 1, `tests="6" failures="3" errors="0" skipped="2".*name="TestSuiteWithTool/flaky"`},
		{"-run WithTool --json", 1, `"name": "TestSuiteWithTool",\s+"result": "fail".*"subtest": "TestSuiteWithTool/flaky".*"subtests": \[`},
		{"-run WithTool|OfSteps -shuffle on", 1, `1 of 2 tests failed, 1 passed.*\nTestSuiteWithTool/\S*flaky: assertion in .*\nTestSuiteOfSteps/tool: unsupported`},
		{"-run OfSteps", 0, `PASS \(2 subtests not judged\), 1 of 1 test passed`},
		{"-run ThatLeaks -skip Other", 1, `--skip '\^TestSuiteThatLeaks\$/\^tool\$\|Other'`},
	} {
		out, code := stressWith(t, "", "./features --real-machine --seeds 1-12 "+c.args)
		if code != c.code || !regexp.MustCompile("(?s)"+c.want).MatchString(out) {
			t.Errorf("%s: exit code %d, want %d and %s in\n%s", c.args, code, c.code, c.want, out)
		}
	}
}
