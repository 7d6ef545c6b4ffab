package cli_test

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

// project is a git repository with a module in a subfolder, which finds distsim by a relative path.
type project struct {
	*invocation
	temp string // simctl's TMPDIR
}

const (
	storeTest = "./store.TestStore"
	storePlan = "store/testdata/sim/TestStore/crash.yaml"
)

// bug are the edits of the current version of the store.
var bug = []string{"banner = false", "banner = true", "offset = 0", "offset = 4"}

// newProject commits a correct store with the tag good.
func newProject(t *testing.T) *project {
	sweep.Only(t)
	needs(t, "git")
	t.Parallel()
	root, err := filepath.EvalSymlinks(t.TempDir())
	p := &project{invocation: &invocation{t: t, dir: filepath.Join(root, "my repo", "app"), real: true}, temp: t.TempDir()}
	p.do(err)
	p.env = []string{"TMPDIR=" + p.temp, "GOTMPDIR=", "GOWORK=", "GOGC=400", "GIT_CONFIG_GLOBAL=" + os.DevNull}
	p.do(os.MkdirAll(filepath.Join(p.dir, filepath.Dir(storePlan)), 0o777))
	p.depend(p.checkout())
	p.write(storePlan, "version: 1\nscenario: go-test/example.com/app/store.TestStore\nseed: 1\nfaults:\n  - crash: {target: n1}\n    at: 500ms\n    for: 10ms\n")
	p.git("init", "-q", "..")
	p.commit("good")
	return p
}

// checkout is the root of distsim's sources.
func (p *project) checkout() string {
	dir, err := filepath.Abs(filepath.Join("..", "..", ".."))
	p.do(err)
	return dir
}

// depend makes the module use the distsim in a folder.
func (p *project) depend(distsim string) {
	mod, err := os.ReadFile(filepath.Join(distsim, "go.mod"))
	p.do(err)
	sum, err := os.ReadFile(filepath.Join(distsim, "go.sum"))
	p.do(err)
	relative, err := filepath.Rel(p.dir, distsim)
	p.do(err)
	p.write("go.mod", strings.Replace(string(mod), "module distsim", "module example.com/app", 1)+
		fmt.Sprintf("require distsim v0.0.0\nreplace distsim => %q\n", filepath.ToSlash(relative)))
	p.write("go.sum", string(sum))
}

// edit writes the store with replacements, given as old, new, ….
func (p *project) edit(replacements ...string) {
	text, err := os.ReadFile(filepath.Join("testdata", "store_test.go.txt"))
	p.do(err)
	p.write("store/store_test.go", strings.NewReplacer(replacements...).Replace(string(text)))
}

func (p *project) commit(tag string, replacements ...string) {
	p.edit(replacements...)
	p.git("add", "-A")
	p.git("commit", "-q", "-m", tag)
	p.git("tag", tag)
}

func (p *project) git(args ...string) string {
	p.t.Helper()
	cmd := exec.Command("git", append([]string{"-c", "user.name=t", "-c", "user.email=t@example.com"}, args...)...)
	cmd.Dir, cmd.Env = p.dir, append(os.Environ(), p.env...)
	out, err := cmd.CombinedOutput()
	if err != nil {
		p.t.Fatalf("git %s: %v\n%s", args, err, out)
	}
	return strings.TrimSpace(string(out))
}

// expect runs simctl, which must exit with a code, print what matches the patterns, and leave nothing behind.
func (p *project) expect(args []string, code int, patterns ...string) result {
	p.t.Helper()
	before := p.git("status", "--porcelain", "--ignored")
	r := p.run(args...)
	for _, want := range patterns {
		if r.code != code || !regexp.MustCompile(want).MatchString(r.stdout+r.stderr) {
			p.t.Errorf("%s: exit %d, want %d and %q\n%s%s", args, r.code, code, want, r.stdout, r.stderr)
			break
		}
	}
	if after := p.git("status", "--porcelain", "--ignored"); after != before {
		p.t.Errorf("%s: git status was\n%s\nand is\n%s", args, before, after)
	}
	p.tidy()
	return r
}

func (p *project) tidy() {
	p.t.Helper()
	if left, err := os.ReadDir(p.temp); err != nil || len(left) > 0 {
		p.t.Errorf("temporary files are left: %v, %v", left, err)
	}
}

func explainAgainst(other string) []string { return []string{"explain", storePlan, "--against", other} }

const explanation = `✗ \d+ `

// The first difference is harmless, and the faulty step shows only in the bytes that it writes.
func TestSweepExplainGoTestAgainstRevision(t *testing.T) {
	p := newProject(t)
	p.edit(bug...)
	p.expect(explainAgainst("HEAD"), 0, explanation,
		`HEAD passes this plan. First step that differs:\n< .* n1 starts → writes banner  \(this build\)\n> .*  \(HEAD\)\n`,
		`lead to the failure:\n< .* → writes log: 1 B with hash \w+  \(this build\)\n> .* → writes log: 1 B with hash \w+  \(HEAD\)\n`)
}

func TestSweepFixedGoTestAgainstRevision(t *testing.T) {
	p := newProject(t)
	p.commit("bad", bug...)
	p.edit()
	p.expect([]string{"fixed", storePlan, "--against", "HEAD"}, 0, `crash.yaml: fixed\n`, `perturbed plans +[1-9]\d* of \d+ fail +0 of \d+ fail`,
		`before: measured on HEAD \(`+p.git("rev-parse", "--short=8", "HEAD"))
}

func TestFixedRefusesFlagsThatDoNotFit(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	in.write("p.yaml", "version: 1\nscenario: doomed\nseed: 1\n")
	for args, want := range map[string]string{
		"p.yaml --against HEAD":   "--against is for go tests",
		"p.yaml --against=":       "want a git revision",
		"p.yaml --seed 3":         "omit --seed",
		"--test ./store.TestNone": "add --against",
	} {
		if r := in.run(strings.Fields("fixed " + args)...); r.code != 2 || !strings.Contains(r.stderr, want) {
			t.Errorf("%s: exit %d, want 2 and %q\n%s", args, r.code, want, r.stderr)
		}
	}
}

// A version that cannot be compared with costs no explanation.
func TestSweepAgainstUnusableVersions(t *testing.T) {
	p := newProject(t)
	p.commit("renamed", "TestStore", "TestRegister")
	p.commit("broken", "s.value = m.Value", "s.value = missing")
	p.commit("noserver", "w.AddServer(func() sim.Node { return &server{} })", "")
	p.commit("bad", bug...)
	problems := map[string]string{
		"renamed":  `--against renamed: .* has no test TestStore, only TestRegister\n`,
		"broken":   `(?s)--against broken: .* do not compile.*undefined: missing`,
		"noserver": `--against noserver: that version cannot run the shrunk plan: .*no node n1`,
		"bad":      `--against bad: that version violates linearizable on this plan too`,
		"nothing":  `--against nothing: there is no such folder or git revision in .*my repo`,
		"go.mod":   `--against go.mod: that is a file`,
	}
	if !testlevel.Further(t) { // each of these links a test
		delete(problems, "noserver")
		delete(problems, "bad")
	}
	for other, want := range problems {
		p.expect(explainAgainst(other), 2, explanation, want)
	}
	p.expect([]string{"fixed", storePlan, "--against", "good"}, 2, `--against good: the plan does not fail on that version`)
}

// A folder needs no git, and its package may have another import path.
func TestSweepAgainstFolder(t *testing.T) {
	p := newProject(t)
	p.do(os.CopyFS(filepath.Join(p.dir, "old"), os.DirFS(filepath.Join(p.dir, "store"))))
	p.edit(bug...)
	p.expect(explainAgainst("old"), 0, `old passes this plan`)
	r := p.expect([]string{"explain", storePlan, "--against", "good", "--json"}, 0, `"commit": "`+p.git("rev-parse", "good"), `"later_steps": \[\n`)
	if again := p.run("explain", storePlan, "--against", "good", "--json"); again.stdout != r.stdout {
		t.Errorf("the same command printed\n%s\nand\n%s", r.stdout, again.stdout)
	}
}

// A change that leaves the bug in is not a fix, and a plan without counts says how to get them.
func TestSweepFixedGoTest(t *testing.T) {
	testlevel.FurtherOnly(t)
	p := newProject(t)
	p.commit("bad", bug...)
	seed := []string{"fixed", "--test", storeTest, "--seed", "3", "--against", "bad"}
	p.edit("offset = 0", "offset = 5")
	p.expect(seed, 1, `TestStore, seed 3: not fixed`)
	p.edit()
	p.expect(append(seed, "--json"), 0, `"verdict": "fixed"`, `"other": "bad"`)
	p.expect([]string{"fixed", storePlan, "--property", "linearizable"}, 3, `inconclusive`, `Add --against`)
}

// release is an earlier release of distsim whose go tests answer simctl.
const release = "e1f3121"

// useRelease makes the module depend on a commit of distsim. Its files stay in the user's cache, because Go would
// compile them again in any other folder.
func (p *project) useRelease(commit string) {
	cache, err := os.UserCacheDir()
	p.do(err)
	dir := filepath.Join(cache, "distsim-gate", "releases", commit)
	if _, err := os.Stat(dir); err != nil {
		p.do(os.MkdirAll(filepath.Dir(dir), 0o777))
		fresh, err := os.MkdirTemp(filepath.Dir(dir), "new")
		p.do(err)
		defer os.RemoveAll(fresh)
		p.git("clone", "-q", "--shared", "--no-checkout", p.checkout(), fresh)
		p.git("-C", fresh, "checkout", "-q", commit)
		p.do(os.RemoveAll(filepath.Join(fresh, ".git")))
		_ = os.Rename(fresh, dir) // another run may have been faster; if there is no folder, depend fails
	}
	p.depend(dir)
}

// A test with another release of distsim is refused, and the remedy for --against works.
func TestSweepAgainstOlderDistsim(t *testing.T) {
	p := newProject(t)
	if err := exec.Command("git", "cat-file", "-e", release).Run(); err != nil {
		testlevel.Missing(t, fmt.Errorf("needs the history of distsim: %w", err))
	}
	const refusal = `the test is built with distsim 0.10.0 or older, and this program with \d`
	p.useRelease(release)
	p.commit("old", bug...)
	p.expect([]string{"replay", storePlan}, 2, refusal, `go tool simctl`)

	p.depend(p.checkout())
	p.expect(explainAgainst("old"), 2, explanation, refusal, `git worktree add`)
	p.edit()
	p.expect([]string{"fixed", storePlan, "--against", "old"}, 2, refusal, `git worktree add`)

	p.git("worktree", "add", "-q", "--detach", "../../old", "old")
	old := &project{invocation: &invocation{t: t, dir: filepath.Join(p.dir, "..", "..", "old", "app")}}
	old.depend(p.checkout())
	p.expect([]string{"fixed", storePlan, "--against", "../../old"}, 0, `crash.yaml: fixed\n`)
}

// A scenario is compared with the simctl of a revision.
func TestSweepScenarioAgainstRevision(t *testing.T) {
	p := newProject(t)
	const main = `package main
import ("os"; "distsim/cmd/simctl/cli"; "distsim/scenarios")
func main() {
	s, _ := scenarios.Find(scenarios.All(), %q)
	s.Name = "mine"
	os.Exit(cli.Main(s))
}`
	p.write("main.go", fmt.Sprintf(main, "even-cluster-majority"))
	p.commit("majority")
	p.write("main.go", fmt.Sprintf(main, "even-cluster"))
	cmd := exec.Command("go", "run", ".", "explain", "mine", "--seed", "1", "--against", "majority")
	cmd.Dir, cmd.Env = p.dir, append(os.Environ(), p.env...)
	out, err := cmd.CombinedOutput()
	if err != nil || !regexp.MustCompile(`majority passes this plan. First step that differs:\n< .* → role leader`).Match(out) {
		t.Errorf("%v\n%s", err, out)
	}
	p.tidy()
}

// Ctrl-C ends a test that has not answered yet, and removes its files: the current one, and another version.
func TestSweepInterruptedWhileAGoTestStarts(t *testing.T) {
	needSignals(t)
	p := newProject(t)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	p.do(err)
	defer listener.Close()
	stuck := []string{`"testing"`, `"net"; "testing"`, "func TestStore(t *testing.T) {",
		fmt.Sprintf(`func TestStore(t *testing.T) { c, _ := net.Dial("tcp", %q); c.Read(make([]byte, 1))`, listener.Addr())}
	p.commit("stuck", stuck...)
	for _, current := range [][]string{stuck, bug} {
		p.edit(current...)
		var out bytes.Buffer
		cmd := p.command(explainAgainst("stuck")...)
		cmd.Stdout, cmd.Stderr = &out, &out
		p.do(cmd.Start())
		ended := make(chan error, 1)
		go func() {
			err := cmd.Wait()
			if cmd.ProcessState.ExitCode() != 130 {
				listener.Close()
			}
			ended <- err
		}()
		test, err := listener.Accept()
		if err == nil {
			p.do(cmd.Process.Signal(os.Interrupt))
			_, _ = io.Copy(io.Discard, test) // until the test's process has ended
			test.Close()
		}
		if code := exitCode(t, <-ended); code != 130 {
			t.Fatalf("exit %d, want 130\n%s", code, &out)
		}
		p.tidy()
	}
}
