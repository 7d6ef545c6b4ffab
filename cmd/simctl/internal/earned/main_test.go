package earned

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"distsim/cmd/simctl/cli"
)

// The variables with which this executable starts itself.
const (
	asSimctl   = "EARNED_SIMCTL"
	subjectVar = "EARNED_SUBJECT" // for TestInChild: a checker or an invariant
	changeVar  = "EARNED_CHANGE"  // for TestRegister and the scenario
)

func TestMain(m *testing.M) {
	if os.Getenv(asSimctl) != "" {
		os.Unsetenv(asSimctl) // it may start this executable as a test
		os.Exit(cli.Main(scenario()))
	}
	var err error
	if builds, err = os.MkdirTemp("", "earned"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(builds)
	m.Run()
}

// builds is the folder in which go test keeps this package's executable for simctl.
var builds string

// self runs this executable in a folder, and returns its output and exit status.
func self(t *testing.T, dir string, env []string, args ...string) (stdout string, code int) {
	t.Helper()
	program, err := os.Executable()
	must(t, err)
	cmd := exec.Command(program, args...)
	var stderr strings.Builder
	inherited := slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "SIM_") })
	cmd.Dir, cmd.Env, cmd.Stderr = dir, append(inherited, env...), &stderr
	out, err := cmd.Output()
	if cmd.ProcessState == nil || cmd.ProcessState.ExitCode() == 2 && !strings.Contains(string(out), ": ERROR, ") {
		t.Fatalf("%v: %v\n%s%s", args, err, out, &stderr)
	}
	return string(out), cmd.ProcessState.ExitCode()
}

func simctl(t *testing.T, dir string, env []string, args ...string) (stdout string, code int) {
	t.Helper()
	return self(t, dir, append([]string{asSimctl + "=1"}, env...), args...)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
