//go:build unix

package fleet_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

// gated stops the test's process before the first seed of a hunt, and names its worker to the gate. It exits if the file "die" exists then.
const gated = `package register

import ("fmt"; "io"; "net"; "os"; "strings"; "sync")

var gate = sync.OnceFunc(func() {
	address := strings.Fields(os.Getenv("FLEET_TEST_GATE"))
	if len(address) == 0 {
		return
	}
	if conn, err := net.Dial("tcp", address[0]); err == nil {
		fmt.Fprintln(conn, os.Getenv("FLEET_TEST_PID"))
		io.Copy(io.Discard, conn)
	}
	if os.Remove("die") == nil {
		os.Exit(9)
	}
})
`

// registerModule changes to a new folder with the test of sim/examples/register, in which a statement replaces the Sync.
func (h *harness) registerModule(statement string) {
	root, err := filepath.Abs("../../..")
	h.ok(err)
	read := func(name string) string {
		data, err := os.ReadFile(filepath.Join(root, name))
		h.ok(err)
		return string(data)
	}
	code := strings.Replace(read("sim/examples/register/register_test.go"), "log.Sync()", statement, 1)
	code = strings.Replace(code, "w.AddServer(", "if w.Seed() > 1 { gate() }; w.AddServer(", 1)
	h.dir = h.TempDir()
	h.write("register_test.go", code)
	h.write("gate_test.go", gated)
	h.write("go.sum", read("go.sum"))
	h.write("go.mod", strings.Replace(read("go.mod"), "module distsim", "module example.com/register", 1)+
		fmt.Sprintf("require distsim v0.0.0\nreplace distsim => %q\n", root))
}

const (
	ofRegister    = " --test ./.TestRegister"
	registerHunt  = "simfleet hunt --seeds 2-1000 --no-explain --lease 3s --nats %s" + ofRegister // seed 1 also runs when the test starts
	registerFails = `FAIL, seed \d+ violates linearizable`
)

func TestGoTestOnWorkersWithCopies(t *testing.T) {
	h := newHarness(t)
	_, url := h.server("hub", -1, "", "")
	h.registerModule("")
	hunt := h.start(registerHunt, url)

	h.registerModule("")
	g := h.gate("")
	h.start(worker+ofRegister, url)
	victim, _ := g.next()
	h.gateEnv = ""
	h.start(worker+ofRegister, url).says("-j 1")
	victim.kill()
	hunt.exits(1, registerFails)

	plans, _ := filepath.Glob(filepath.Join(hunt.Dir, "failures", "register.TestRegister-*.yaml"))
	if len(plans) != 1 {
		t.Fatalf("the plans are %v, want one", plans)
	}
	replay := exec.CommandContext(h.ctx, "go", "test")
	replay.Dir = hunt.Dir
	replay.Env = append(replay.Environ(), "SIM_PLAN="+plans[0])
	if out, err := replay.CombinedOutput(); err == nil || !strings.Contains(string(out), "exact replay") {
		t.Errorf("go test does not replay the failure: %v\n%s", err, out)
	}
	h.start("simfleet results %s --nats %s", hunt.id(), url).exits(1, registerFails)
	h.start("simfleet resume %s --nats %s", hunt.id(), url).exits(2, "^$").says("with --test example.com/register.TestRegister")
}

func TestSweepGoTestOnUnfitWorkers(t *testing.T) {
	testlevel.ReleaseOnly(t, "links a go test five times")
	h := newHarness(t)
	_, url := h.server("hub", -1, "", "")
	h.registerModule("log.Sync()")
	otherBuild := h.start(worker+ofRegister, url).says(`build (\S+), -j`)
	h.registerModule("")
	hunt := h.start(registerHunt, url)
	hunt.says("the workers have " + otherBuild + "; run this binary with 'worker --test example.com/register.TestRegister'")

	g := h.gate("")
	h.write("die", "")
	h.start(worker+ofRegister, url)
	orphaned, pass := g.next()
	pass()
	orphaned.exits(2, "^$").says("the test ended in the middle of a run")

	hunt.kill()
	h.gateEnv = ""
	h.start("simfleet resume %s -j 2 --shrink --nats %s"+ofRegister, hunt.id(), url).exits(1, "(?s)"+registerFails+".*-small.yaml")
}
