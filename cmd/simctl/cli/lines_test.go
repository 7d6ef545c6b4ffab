package cli_test

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

const (
	counterTest = "./counter.TestCounter"
	faultyLine  = `counter/counter.go:27\b`
)

// newCounterProject has the module in testdata/lines. Seed 5 of its counter fails.
func newCounterProject(t *testing.T) *project {
	p := newProject(t)
	p.do(os.CopyFS(p.dir, os.DirFS(filepath.Join("testdata", "lines"))))
	p.temp = filepath.Join(p.temp, "with space")
	p.do(os.Mkdir(p.temp, 0o777))
	p.env = append(p.env, "TMPDIR="+p.temp)
	p.commit("counter")
	return p
}

// tool runs a program in the project, and returns all that it prints.
func (p *project) tool(program string, args ...string) result {
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Env = p.dir, append(os.Environ(), p.env...)
	out, err := cmd.CombinedOutput()
	return result{code: exitCode(p.t, err), stdout: string(out)}
}

func TestSweepLinesOfAFailingGoTest(t *testing.T) {
	p := newCounterProject(t)
	failed := p.tool("go", "test", "-v", "./counter")
	command := regexp.MustCompile(`lines: +go run -mod=mod distsim/cmd/simctl (.*)`).FindStringSubmatch(failed.stdout)
	if command == nil {
		t.Fatalf("go test names no command for lines:\n%s", failed.stdout)
	}
	args := strings.Fields(command[1])
	p.expect(args, 0, faultyLine, "compiling with probes in 1 package\n")
	p.expect(append(args, "--json"), 0, `"file": "counter/counter.go",\s+"line": 27,\s+"function": "weight"`)
	p.expect(append(args, "--lines-skip", "counter"), 2, "no package is left to instrument")
	p.expect(append(args, "--lines-skip", "elsewhere"), 2, `cannot skip "elsewhere"`)
}

func TestLinesRefusals(t *testing.T) {
	refuses(t, on(t, "explain", "doomed", "--lines-skip", "nodes/wal"), "add --lines")
	refuses(t, on(t, "explain", "doomed", "--lines", "--format", "mermaid"), "a diagram has no source lines")
	refuses(t, on(t, "explain", "doomed", "--lines"), "--lines compiles this program again, but it cannot find the sources")
	noGo := &invocation{t: t, dir: t.TempDir(), real: true, env: []string{"PATH="}}
	refuses(t, noGo.run("explain", "stale-read", "--lines"), "there is no go command in PATH")
}

func TestSweepLinesInASimctlOfOnesOwn(t *testing.T) {
	p := newCounterProject(t)
	own := filepath.Join(t.TempDir(), "own.exe")
	if r := p.tool("go", "build", "-ldflags=-w", "-o", own, "./simctl"); r.code != 0 {
		t.Fatal(r.stdout)
	}
	source, err := os.ReadFile(filepath.Join(p.dir, "counter", "counter.go"))
	p.do(err)
	cases := []struct {
		old, new string
		code     int
		want     string
	}{
		{"", "", 0, faultyLine},
		{"return 0", "return 1", 2, `(?s)Unusual steps.*--lines: the sources differ from this binary`},
		{`"counter"`, `"renamed"`, 2, `(?s)Unusual steps.*no scenario "counter".*If the sources differ`},
		{"return 0", "return missing", 2, `(?s)Unusual steps.*counter.go:28:\d+: undefined: missing`},
	}
	if !testlevel.Further(t) { // each case links a simctl
		cases = cases[:1]
	}
	for _, c := range cases {
		p.write("counter/counter.go", strings.Replace(string(source), c.old, c.new, 1))
		if r := p.tool(own, "explain", "counter", "--seed", "5", "--lines"); r.code != c.code || !regexp.MustCompile(c.want).MatchString(r.stdout) {
			t.Errorf("with %q: exit %d, want %d and %q\n%s", c.new, r.code, c.code, c.want, r.stdout)
		}
		p.tidy()
	}
}

func TestSweepInterruptedBuildWithProbes(t *testing.T) {
	needSignals(t)
	p := newCounterProject(t)
	p.installed()
	for _, subject := range [][]string{{"stale-read"}, {"--test", counterTest, "--seed", "5"}} {
		cmd := p.command(append([]string{"explain", "--lines"}, subject...)...)
		stderr, err := cmd.StderrPipe()
		p.do(err)
		p.do(cmd.Start())
		for lines := bufio.NewScanner(stderr); lines.Scan() && !strings.Contains(lines.Text(), "compiling with probes"); {
		}
		p.do(cmd.Process.Signal(os.Interrupt))
		rest, _ := io.ReadAll(stderr)
		if code := exitCode(t, cmd.Wait()); code != 130 {
			t.Errorf("%s: exit %d, want 130\n%s", subject, code, rest)
		}
		p.tidy()
	}
}
