package cli_test

import (
	"bytes"
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"distsim/cmd/simctl/cli"
	"distsim/internal/dev/buildtest"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/scenarios"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// asSimctl makes the test's own executable a simctl: with the "fixtures", with "colors", or with the built-in "catalog".
const asSimctl = "SIMCTL_TEST_SCENARIOS"

var (
	simctlPath string // this executable; a child process has the catalog unless it is told otherwise
	builds     string // a folder for the executables that tests share
)

func TestMain(m *testing.M) {
	switch os.Getenv(asSimctl) {
	case "fixtures":
		os.Exit(cli.Main(stopping(fixtures())...))
	case "colors":
		os.Exit(cli.Main(readColors(nil).scenario()))
	case "catalog":
		os.Exit(cli.Main(scenarios.All()...))
	}
	var err error
	if simctlPath, err = os.Executable(); err == nil {
		builds, err = os.MkdirTemp("", "simctl")
	}
	if err != nil {
		panic(err)
	}
	defer os.RemoveAll(builds)
	os.Setenv(asSimctl, "catalog")
	os.Setenv("GOFLAGS", os.Getenv("GOFLAGS")+" -vet=off")
	m.Run()
}

// linkOnce is the variable with which go test keeps its executables, and links them only when their sources change.
func linkOnce() string {
	return fmt.Sprintf("GOFLAGS=%s -ldflags=-s '-o=%s%c'", os.Getenv("GOFLAGS"), builds, filepath.Separator)
}

var install = sync.OnceValues(func() (string, error) { return buildtest.Simctl(".", builds) })

// installed switches to a simctl that go build has made. Unlike a test's executable, it knows where its sources are.
func (i *invocation) installed() *invocation {
	i.t.Helper()
	sweep.Only(i.t)
	var err error
	i.program, err = install()
	i.do(err)
	return i
}

// needs ends a test if a program is missing.
func needs(t *testing.T, program string) {
	t.Helper()
	testlevel.Costly(t)
	if _, err := exec.LookPath(program); err != nil {
		testlevel.Missing(t, err)
	}
}

// result is what a user sees of a command.
type result struct {
	stdout, stderr string
	code           int
}

// invocation is a command about to run, in a folder of its own.
type invocation struct {
	t    *testing.T
	dir  string
	env  []string
	real bool // the catalog, not the fixtures

	program string // in place of this executable
}

func fixtureIn(t *testing.T, dir string) *invocation { return &invocation{t: t, dir: dir} }

// on runs the fixtures' simctl in a fresh folder.
func on(t *testing.T, args ...string) result {
	t.Helper()
	return fixtureIn(t, t.TempDir()).run(args...)
}

// simctl runs the real one in a fresh folder.
func simctl(t *testing.T, args ...string) result {
	t.Helper()
	return (&invocation{t: t, dir: t.TempDir(), real: true}).run(args...)
}

func (i *invocation) command(args ...string) *exec.Cmd {
	env := append(os.Environ(), "NO_COLOR=", "TERM=xterm")
	if !i.real {
		env = append(env, asSimctl+"=fixtures")
	}
	cmd := exec.Command(cmp.Or(i.program, simctlPath), args...)
	cmd.Args[0] = "simctl"
	cmd.Dir, cmd.Env = i.dir, append(env, i.env...)
	return cmd
}

func (i *invocation) run(args ...string) result {
	i.t.Helper()
	cmd := i.command(args...)
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	return result{code: exitCode(i.t, cmd.Run()), stdout: stdout.String(), stderr: stderr.String()}
}

// mode is how a path stands, itself and not what a link leads to.
func (i *invocation) mode(name string) fs.FileMode {
	i.t.Helper()
	info, err := os.Lstat(filepath.Join(i.dir, name))
	if err != nil {
		i.t.Fatal(err)
	}
	return info.Mode()
}

// do fails the test unless a step of its preparation works.
func (i *invocation) do(err error) {
	i.t.Helper()
	if err != nil {
		i.t.Fatal(err)
	}
}

func exitCode(t *testing.T, err error) int {
	t.Helper()
	var exit *exec.ExitError
	switch {
	case err == nil:
		return 0
	case errors.As(err, &exit):
		return exit.ExitCode()
	default:
		t.Fatal(err)
		return -1
	}
}

// volatile is what a golden file does not pin: the hash, which changes with the
// kernel and is pinned elsewhere, and how long things took.
var volatile = regexp.MustCompile(`\b[0-9a-f]{16}\b|\d+( of \d+)? (seed|case)s? after .*|\d+ seeds? in \d.*|"wall_ns": \d+`)

// golden compares what a user sees with a file of testdata/simctl.
func golden(t *testing.T, name string, args []string, r result) {
	t.Helper()
	var got strings.Builder
	fmt.Fprintf(&got, "$ simctl %s\n%s", strings.Join(args, " "), r.stdout)
	if r.stderr != "" {
		fmt.Fprintf(&got, "[stderr]\n%s", r.stderr)
	}
	fmt.Fprintf(&got, "[exit %d]\n", r.code)
	text := filepath.ToSlash(volatile.ReplaceAllString(got.String(), "…"))
	path := filepath.Join("..", "..", "..", "testdata", "simctl", name+".txt")
	if *update {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if text != string(want) {
		t.Errorf("%s differs (rewrite with -update):\ngot\n%s\nwant\n%s", path, text, want)
	}
}
