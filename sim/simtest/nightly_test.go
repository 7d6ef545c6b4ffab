package simtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
	"distsim/internal/text/shell"
)

// workflowScript matches the script of a step in docs/ci.md.
var workflowScript = regexp.MustCompile(`(?m)^ {8}run: \|\n((?: {10}.*\n)+)`)

// workflowCommand matches a step of one line, which only the merge gate has.
var workflowCommand = regexp.MustCompile(`(?m)^ {6}- run: (.+)$`)

// TestSweepNightlyJob runs the scripts of both workflows in docs/ci.md, in a module that was set up
// as docs/tutorial.md says. Only the hunt's seeds are fewer.
func TestSweepNightlyJob(t *testing.T) {
	testlevel.FurtherOnly(t)
	t.Parallel()
	steps := workflowScript.FindAllStringSubmatch(pageText(t, "docs/ci.md"), -1)
	if len(steps) != 3 {
		t.Fatalf("docs/ci.md has %d scripts, want build, hunt and explain", len(steps))
	}
	job := checkOut(t)
	job.step(t, steps[0][1], 0)
	hunt := job.step(t, strings.NewReplacer("$(date +%s)", "1800000000", "9999999", "2999").Replace(steps[1][1]), 1)
	if starts := strings.Count(hunt, "building and starting"); starts != 1 {
		t.Errorf("the hunt started go test %d times, want once:\n%s", starts, hunt)
	}
	count := func(pattern string) int {
		files, _ := filepath.Glob(filepath.Join(job.dir, "found", pattern))
		return len(files)
	}
	causes := strings.Count(hunt, "-small.yaml")
	if causes == 0 || count("*-small.yaml") != causes || count("pages/*-small.html") != causes || count("*.yaml") <= 2*causes {
		t.Errorf("%d plans, %d of them shrunk, %d drawn; want many plans, and one shrunk and drawn per cause:\n%s",
			count("*.yaml"), count("*-small.yaml"), count("pages/*-small.html"), hunt)
	}
	job.step(t, steps[2][1], 0)
	summary := job.mustRun(t, "cat ../summary")
	if strings.Count(summary, "~~~") != 2*causes || !strings.Contains(summary, "crash") || strings.Contains(summary, "could not be explained") {
		t.Errorf("want %d explanations in the summary:\n%s", causes, summary)
	}
	job.mergeGate(t)
}

// mergeGate runs the commands of the gate. The linter passes, and the test finds the bug.
func (a app) mergeGate(t *testing.T) {
	commands := workflowCommand.FindAllStringSubmatch(pageText(t, "docs/ci.md"), -1)
	if len(commands) != 2 {
		t.Fatalf("the merge gate of docs/ci.md has %d commands, want lint and test", len(commands))
	}
	a.step(t, "go get -tool distsim/cmd/simlint", 0)
	a.step(t, commands[0][1], 0)
	contains(t, a.step(t, commands[1][1], 1), "store/testdata/sim/TestRegister/", "needs no file")
}

// checkOut makes a module with a failing test, beside a link to distsim.
func checkOut(t *testing.T) app {
	workspace := t.TempDir()
	a := app{dir: filepath.Join(workspace, "app")}
	if err := os.MkdirAll(filepath.Join(a.dir, "store"), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(repository(t), filepath.Join(workspace, "distsim")); err != nil {
		t.Skipf("needs symbolic links: %v", err)
	}
	a.write(t, "hasty")
	a.step(t, shellBlock(t, modulesPage, "go mod init example.com/app"), 0)
	if testlevel.Pick(t, true, true, false) { // the build cache is keyed by folder, so the link would compile all of distsim
		a.step(t, "go mod edit -replace=distsim="+shell.Quote(repository(t)), 0)
	}
	return a
}

// step runs a script as GitHub does for `shell: bash`. Unlike app.run, it does not let the go
// command add what go.mod and go.sum lack.
func (a app) step(t *testing.T, script string, wantExit int) string {
	t.Helper()
	cmd := exec.Command("bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", script)
	cmd.Dir = a.dir
	cmd.Env = append(withoutSim(os.Environ()), "GOFLAGS=", "GOPROXY=off", "GOSUMDB=off", "GOWORK=off", "GITHUB_STEP_SUMMARY=../summary")
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != wantExit {
		t.Fatalf("%s\ngot %v, want exit %d\n%s", script, err, wantExit, out)
	}
	return string(out)
}
