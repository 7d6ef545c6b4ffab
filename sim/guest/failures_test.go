//go:build linux && (amd64 || arm64)

package guest_test

import (
	"bufio"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/guest"
)

func init() {
	programs["panic"] = func() { fmt.Println("before"); println("builtin"); go storeInNilMap(); select {} }
	programs["nil pointer"] = func() { fmt.Println(noCell.n) }
	programs["fatal error"] = func() { new(sync.Mutex).Unlock() }
	programs["overflow"] = func() { debug.SetMaxStack(1 << 20); pad(1<<30, nil) }
	programs["exit"] = func() { log.SetFlags(0); giveUp() }
	programs["deadlock"] = func() { go waitForEver(); waitForEver() }
	programs["busy loop"] = spin
	programs["printing loop"] = printForEver
	programs["unknown call"] = func() { _, _, err := syscall.Syscall(syscall.SYS_SWAPOFF, 0, 0, 0); panic(err) }
	programs["harmless call"] = func() {
		syscall.Syscall(syscall.SYS_SWAPOFF, 0, 0, 0)
		time.Sleep(2 * time.Second)
		panic("much later")
	}
	programs["signal"] = func() { c := make(chan os.Signal, 1); signal.Notify(c, os.Interrupt); <-c }
	programs["escape"] = escape
}

var (
	noCell *cell
	noMap  map[int]int
)

func storeInNilMap() { noMap[1] = 1 }
func giveUp()        { log.Fatal("no quorum") }
func waitForEver()   { <-make(chan int) }

func spin() {
	var done atomic.Bool
	go done.Store(true)
	for !done.Load() {
	}
}

func printForEver() {
	for line := []byte(strings.Repeat("x", 1<<16)); ; {
		syscall.Write(1, line)
	}
}

func TestFailuresHaveTheGuestsStack(t *testing.T) {
	for _, c := range []struct{ program, property, detail, frame string }{
		{"panic", "panic", `^assignment to entry in nil map$`, "storeInNilMap"},
		{"nil pointer", "panic", `^runtime error: invalid memory address or nil pointer dereference$`, "failures_test.go"},
		{"fatal error", "panic", `^fatal error: sync: unlock of unlocked mutex$`, "failures_test.go"},
		{"overflow", "panic", `^fatal error: stack overflow$`, "guest_test.pad"},
		{"exit", "exit", `exited with status 1 after printing "no quorum"$`, "giveUp"},
		{"deadlock", "deadlock", `all goroutines are blocked`, "waitForEver"},
		{"busy loop", "hang", `on c1 is in a busy loop`, "guest_test.spin"},
		{"printing loop", "hang", `on c1 is in a busy loop`, "printForEver"},
		{"harmless call", "panic", `^much later$`, "failures_test.go"},
		{"unknown call", "panic", `not implemented \(unsupported calls that failed before: the system call swapoff \(called by `, "failures_test.go"},
	} {
		t.Run(c.program, func(t *testing.T) {
			p := named
			if c.property == "hang" && os.Getenv("SIM_GUEST_ARCH") == "" { // an emulator needs longer to boot
				p.Hang = 200 * time.Millisecond
			}
			found := runAlone(t, 1, p, c.program).Violations()
			if len(found) != 1 {
				t.Fatalf("violations %v, want one", found)
			}
			v := found[0]
			if v.Property != c.property || !regexp.MustCompile(c.detail).MatchString(v.Detail) {
				t.Errorf("%s: %s; want %s: %s", v.Property, v.Detail, c.property, c.detail)
			}
			if !strings.Contains(v.Stack, c.frame) || strings.Contains(v.Stack, "0distsim") || strings.Contains(v.Stack, "internal/host") {
				t.Errorf("want %s and nothing of the simulator in the stack:\n%s", c.frame, v.Stack)
			}
		})
	}
}

func TestSystemCallInAssemblyIsAnErrorOfTheTest(t *testing.T) {
	if os.Getenv("SIM_GUEST_ARCH") != "" {
		t.Skip("qemu has no seccomp")
	}
	p := guest.Build(t, "./testdata/assembly")
	system := run.System{Chaos: time.Second, Build: func(s *run.Setup) { s.World.AddClient(p.Node()) }}
	_, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{})
	if got := fmt.Sprint(err); !strings.Contains(got, "made a system call in assembly") || !strings.Contains(got, "main.group") {
		t.Errorf("got the error %s, want one that names the function", got)
	}
}

func TestOutputBeforeAPanicIsKept(t *testing.T) {
	if got, want := printed(runAlone(t, 1, named, "panic")), "before\nbuiltin"; got != want {
		t.Errorf("output %q, want %q", got, want)
	}
}

func TestWaitingForASignalIsNoDeadlock(t *testing.T) {
	output(t, runAlone(t, 1, named, "signal"))
}

func TestSupervisorRestarts(t *testing.T) {
	for _, c := range []struct {
		program string
		onPanic bool
		boots   int
	}{{"exit", false, 3}, {"panic", true, 3}, {"panic", false, 1}} {
		p, w := named, start(t, 1)
		p.Restart, p.RestartOnPanic = time.Second, c.onPanic
		w.AddServer(p.Node(c.program))
		w.RunUntil(sim.Time(2500 * time.Millisecond))
		if boots := count(w, sim.KindBoot); boots != c.boots || (len(w.Violations()) == 0) != (c.boots > 1) {
			t.Errorf("%+v: %d boots, violations %v", c, boots, w.Violations())
		}
	}
}

// escape tries to reach the file and the listener of the test.
func escape() {
	file, address := os.Args[2], os.Args[3]
	_, readErr := os.ReadFile(file)
	_, dialErr := net.Dial("tcp", address)
	fmt.Println(readErr != nil, dialErr != nil, os.MkdirAll(filepath.Dir(file), 0o777), os.WriteFile(file, []byte("guest"), 0o666))
}

func TestGuestTouchesNoRealFileOrSocket(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, []byte("real"), 0o666); err != nil {
		t.Fatal(err)
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	if got, want := output(t, runAlone(t, 1, named, "escape", file, listener.Addr().String())), "true true <nil> <nil>"; got != want {
		t.Errorf("output %q, want %q", got, want)
	}
	if content, _ := os.ReadFile(file); string(content) != "real" {
		t.Errorf("the real file now holds %q", content)
	}
}

func TestNoProcessOutlivesItsWorld(t *testing.T) {
	w := start(t, 1)
	w.AddServer(named.Node("signal"))
	w.RunUntil(sim.Time(time.Second))
	if pid, err := syscall.Wait4(-1, nil, syscall.WNOHANG, nil); pid != 0 || err != nil {
		t.Fatalf("wait4 = %d, %v; want a child that runs", pid, err)
	}
	w.Close()
	if pid, err := syscall.Wait4(-1, nil, syscall.WNOHANG, nil); err != syscall.ECHILD {
		t.Errorf("wait4 = %d, %v; want no child", pid, err)
	}
}

// The guests inherit the standard error of the test, so its pipe ends only when they have.
func TestNoGuestOutlivesAKilledTest(t *testing.T) {
	if os.Getenv("BE_KILLED") != "" {
		p, w := named, start(t, 1)
		p.Hang = -1
		w.AddServer(p.Node("signal"))
		w.RunUntil(1)
		fmt.Fprintln(os.Stderr, "running")
		w.AddServer(p.Node("busy loop"))
		w.RunUntil(2)
	}
	child := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	child.Env = append(os.Environ(), "BE_KILLED=1")
	stderr, err := child.StderrPipe()
	if err == nil {
		err = child.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	defer child.Wait()
	line, _ := bufio.NewReader(stderr).ReadString('\n')
	if err := child.Process.Kill(); err != nil || line != "running\n" {
		t.Errorf("the child printed %q; kill: %v", line, err)
	}
	if _, err := io.Copy(io.Discard, stderr); err != nil {
		t.Error(err)
	}
}
