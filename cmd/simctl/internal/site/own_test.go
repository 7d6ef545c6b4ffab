package site_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/dev/buildtest"
	"distsim/internal/dev/testlevel"
)

// project is a user's module with the test of sim/examples/register and the tests of testdata/others.go.txt.
type project struct {
	testing.TB
	dir, simctl string
	register    string // the correct source
}

func (p project) must(err error) {
	p.Helper()
	if err != nil {
		p.Fatal(err)
	}
}

func (p project) read(file string) string {
	data, err := os.ReadFile(file)
	p.must(err)
	return string(data)
}

func (p project) write(name, text string) {
	p.must(os.WriteFile(filepath.Join(p.dir, name), []byte(text), 0o644))
}

// syncWith replaces the register's log.Sync().
func (p project) syncWith(statement string) {
	p.write("register_test.go", strings.Replace(p.register, "log.Sync()", statement, 1))
}

// newProject becomes the working directory. Its register does not sync.
func newProject(t testing.TB) project {
	p := project{TB: t, dir: t.TempDir()}
	root, err := filepath.Abs("../../../..")
	p.must(err)
	p.simctl, err = buildtest.Simctl(".", t.TempDir())
	p.must(err)
	p.register = p.read(root + "/sim/examples/register/register_test.go")
	module := fmt.Sprintf("module example.com/register\nrequire distsim v0.0.0\nreplace distsim => %q", root)
	p.write("go.mod", strings.Replace(p.read(root+"/go.mod"), "module distsim", module, 1))
	p.write("go.sum", p.read(root+"/go.sum"))
	p.write("others_test.go", p.read("testdata/others.go.txt"))
	p.syncWith("")
	t.Chdir(p.dir)
	t.Setenv("GOFLAGS", os.Getenv("GOFLAGS")+" -ldflags=-w")
	t.Setenv("GOTMPDIR", t.TempDir())
	return p
}

// ownServer is simctl serve with one system.
type ownServer struct {
	project
	cmd     *exec.Cmd
	address string
	start   whatif.Path
}

func (p project) serve(args ...string) ownServer {
	s := ownServer{project: p, cmd: exec.Command(p.simctl, append([]string{"serve", "--port", "0"}, args...)...)}
	s.cmd.Stderr = p.Output()
	out, err := s.cmd.StdoutPipe()
	p.must(err)
	p.must(s.cmd.Start())
	p.Cleanup(s.interrupt)
	_, err = fmt.Fscan(out, &s.address)
	p.must(err)
	response, err := http.Get(s.address + "site.json")
	p.must(err)
	defer response.Body.Close()
	var content struct{ Own struct{ Start whatif.Path } }
	p.must(json.NewDecoder(response.Body).Decode(&content))
	s.start = content.Own.Start
	return s
}

func (s ownServer) interrupt() {
	if s.cmd.Process.Signal(os.Interrupt) != nil {
		_ = s.cmd.Process.Kill()
	}
	_ = s.cmd.Wait()
}

func (s ownServer) request(op string, changes ...string) *http.Request {
	body, err := json.Marshal(map[string]any{"op": op, "path": whatif.Path{Origin: s.start.Origin, Changes: changes}})
	s.must(err)
	r, err := http.NewRequest("POST", s.address+"engine", strings.NewReader(string(body)))
	s.must(err)
	return r
}

func (s ownServer) answers(r *http.Request, want string) {
	s.Helper()
	response, err := http.DefaultClient.Do(r)
	s.must(err)
	defer response.Body.Close()
	got, err := io.ReadAll(response.Body)
	s.must(err)
	if !strings.Contains(string(got), want) {
		s.Errorf("want %q in %.2000s", want, regexp.MustCompile(`"packed":"[^"]*"`).ReplaceAll(got, nil))
	}
}

// runs takes changes that are separated by semicolons.
func (s ownServer) runs(changes, want string) {
	s.Helper()
	s.answers(s.request("run", strings.FieldsFunc(changes, func(r rune) bool { return r == ';' })...), want)
}

const passes, fails = `"verdict":"holds"`, `"verdict":"violated"`

func TestServeOwnTest(t *testing.T) {
	testlevel.Costly(t)
	p := newProject(t)
	s := p.serve("--test", "example.com/register.TestTrouble")
	s.runs("", passes)
	s.runs("quiet", `"requests":"none"`)
	s.runs("quiet;request c1 get: {key: x} at 1ms", "take no requests")
	runsNothingElse(s)

	p.write("register_test.go", "broken") // the old build must start again without its sources
	s.answers(s.request("rebuild"), "register_test.go:1:1")
	s.runs("build 2", "there is no build")
	s.runs("quiet;crash n1 at 1s;restart n1 at 2s", "panic: violated")
	s.runs("quiet;crash n2 at 1s;restart n2 at 2s", `the test ended in the middle of a run:\n  exit status 3`)
	s.runs("quiet;crash n3 at 1s", "hang: violated")
	s.runs("quiet;pause n1 at 1s", passes)
	interruptEndsTheTest(s)

	p.syncWith("")
	s = p.serve("--test", "example.com/register.TestScenario")
	s.answers(s.request("examples"), "put: {key: ")
	s.runs("quiet;request c1 to n2 put: {key: x, value: red} at 1s", "put: {key: x, value: red}")
	s.runs("quiet;request c1 fly: {} at 1s", "no operation called")
	s = p.serve("--test", "example.com/register.TestDeadline")
	s.runs("quiet;crash n1 at 200ms", "full_recovery: true")
	s.runs("quiet;crash n1 at 200ms", passes)
	movesOnTimersAndMessages(s)
	movesInTheTerminal(p)
	p.serve("split-brain", "--set", "clients=2").runs("crash n5 at 1s", `"clients":"2"`)
}

// breakWith replaces the register's log.Sync(), and returns its place. The test then waits 1 s for a step, and notes each of its starts.
func (p project) breakWith(statement string) (place string) {
	source := strings.NewReplacer("log.Sync()", statement, `"testing"`, `"os"; "testing"`,
		"cfg.Judge =", `cfg.Hang = time.Second; os.MkdirTemp(".", "start"); cfg.Judge =`).Replace(p.register)
	p.write("register_test.go", source)
	before, _, _ := strings.Cut(source, statement)
	return fmt.Sprintf("register.server.Step (register_test.go:%d)", strings.Count(before, "\n")+1)
}

const endlessLoop = "for op.Value == 1 { time.Sleep(time.Hour) }"

func TestServeAHangAPanicAndAnExit(t *testing.T) {
	testlevel.Costly(t)
	p := newProject(t)
	s := p.serve("--test", "example.com/register.TestRegister")
	place := p.breakWith(endlessLoop)
	s.answers(s.request("rebuild"), `"value":2`)
	s.runs("quiet;build 2", "The hang is in "+place)
	if starts, _ := filepath.Glob("start*"); len(starts) != 1 {
		t.Errorf("the test has started %d times, and each start waits for Config.Hang; want 1", len(starts))
	}
	s.answers(s.request("why", "quiet", "build 2"), "200ms") // only the first run waits for all of Config.Hang

	place = p.breakWith("_ = 1 / (op.Value - 1)")
	s.answers(s.request("rebuild"), `"value":3`)
	s.runs("quiet;build 3", "The panic is in "+place)

	p.breakWith("os.Exit(3)")
	s.answers(s.request("rebuild"), `the test ended in the middle of a run:\n  exit status 3`)
}

func TestServeWaitsOnceForATestThatHangsFromTheStart(t *testing.T) {
	testlevel.Costly(t)
	p := newProject(t)
	place := p.breakWith(`for op.Value == 1 { os.WriteFile("looping", nil, 0o600); time.Sleep(time.Hour) }`)
	s := p.serve("--test", "example.com/register.TestRegister")
	if _, err := os.Stat("looping"); err == nil {
		t.Error("the server has waited for the endless loop before the page asked for a run")
	}
	s.runs("quiet", "The hang is in "+place)
	if _, err := os.Stat("looping"); err != nil {
		t.Error(err)
	}
}

// Each move makes the deadline come before the ping.
func movesOnTimersAndMessages(s ownServer) {
	s.runs("quiet", passes)
	s.runs("quiet;fire n1 deadline at 1ms", fails)
	s.runs("quiet;fire n1 other at 1ms", "n1 has no armed timer other")
	s.runs("quiet;drop c1>n1 register.ping 1 at 100ms", fails)
	s.runs("quiet;delay c1>n1 register.ping 1 by 1s at 100ms", fails)
	s.runs("quiet;delay c1>n1 register.ping 1 by 500ms at 100ms", passes)
}

func movesInTheTerminal(p project) {
	cmd := exec.Command(p.simctl, "replay", "-i", "--test", "example.com/register.TestDeadline")
	cmd.Stdin = strings.NewReader("quiet\nfire n1 at 1ms\n")
	out, err := cmd.CombinedOutput()
	if err != nil || !strings.Contains(string(out), "fire n1 at 1ms\n  verdict: holds → violated") {
		p.Errorf("replay -i: %v\n%s", err, out)
	}
}

func runsNothingElse(s ownServer) {
	const refusal = "this server runs only go-test/example.com/register.TestTrouble"
	const sibling = "go-test/example.com/register.TestRegister"
	for _, change := range []string{"scenario " + sibling, "against raft", " set\tbin=other", "turn bin=other"} {
		s.runs(change, refusal)
	}
	for _, origin := range []whatif.Origin{{Scenario: sibling}, {Scenario: "raft"}, {Scenario: s.start.Scenario, Set: []string{"bin=other"}}} {
		other := s
		other.start.Origin = origin
		other.runs("", refusal)
	}
	s.runs("build ../1", "there is no build")
	foreign := s.request("rebuild")
	foreign.Header.Set("Origin", "http://other.example")
	s.answers(foreign, "cross-origin")
	foreign = s.request("rebuild")
	foreign.Host = "other.example"
	s.answers(foreign, "open this site as localhost")
}

// The test's process holds a connection in the middle of a run, which closes when it ends.
func interruptEndsTheTest(s ownServer) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	s.must(err)
	defer listener.Close()
	s.write("witness", listener.Addr().String())
	request := s.request("run", "quiet", "crash n4 at 1s", "restart n4 at 2s")
	go func() {
		defer listener.Close()
		if response, err := http.DefaultClient.Do(request); err == nil {
			response.Body.Close()
		}
	}()
	held, err := listener.Accept()
	s.must(err)
	defer held.Close()
	s.interrupt()
	_, _ = io.Copy(io.Discard, held)
	if left, _ := filepath.Glob(filepath.Join(os.Getenv("GOTMPDIR"), "sim*")); len(left) > 0 {
		s.Errorf("the server has left %v", left)
	}
}

// A move in that register, from the page's request to the answer. Each gives a new run, which fails and is explained.
func BenchmarkMoveInOwnTest(b *testing.B) {
	s := newProject(b).serve("--test", "example.com/register.TestRegister")
	const crashed = "quiet;crash n1 at 10.5ms"
	s.runs(crashed, "verdict")
	for i := 0; b.Loop(); i++ {
		s.runs(fmt.Sprintf("%s;restart n1 at %dns", crashed, 10_600_000+i), fails)
	}
}
