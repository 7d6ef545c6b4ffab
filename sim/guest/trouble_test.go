//go:build linux && (amd64 || arm64)

package guest_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/run"
	"distsim/sim"
)

func init() {
	programs["allocate"] = func() {
		size, _ := strconv.Atoi(os.Args[2])
		time.Sleep(time.Second)
		garbage = make([]byte, size)
	}
	programs["print"] = func() {
		for i := range 1000 {
			if fmt.Printf("line %04d\n", i); i%100 == 99 {
				time.Sleep(time.Millisecond)
			}
		}
	}
}

// ownGuest is the process of the only guest of this test binary.
func ownGuest(t *testing.T) int {
	files, _ := filepath.Glob("/proc/self/task/*/children")
	var pids []string
	for _, file := range files {
		text, _ := os.ReadFile(file)
		pids = append(pids, strings.Fields(string(text))...)
	}
	if len(pids) != 1 {
		t.Fatalf("the test has the children %v, want one", pids)
	}
	pid, _ := strconv.Atoi(pids[0])
	return pid
}

// disturbed runs a guest that allocates some bytes under a supervisor, and does something to its process before.
func disturbed(t *testing.T, size int, disturb func(pid int) error) (*run.Result, error) {
	p := named
	p.Restart, p.RestartOnPanic = time.Hour, size < 1<<40
	node := p.Node("allocate", fmt.Sprint(size))
	system := run.System{Chaos: 2 * time.Second, Build: func(s *run.Setup) {
		s.World.AddServer(node)
		s.World.At(sim.Time(time.Millisecond), func(*sim.World) {
			if err := disturb(ownGuest(t)); err != nil {
				t.Error(err)
			}
		})
	}}
	return system.Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{})
}

func limitMemory(pid int) error {
	return unix.Prlimit(pid, unix.RLIMIT_AS, &unix.Rlimit{Cur: 300 << 20, Max: 300 << 20}, nil)
}

func TestTroubleOfTheRealMachineIsAnError(t *testing.T) {
	signal := func(s syscall.Signal) func(int) error { return func(pid int) error { return syscall.Kill(pid, s) } }
	for want, disturb := range map[string]func(int) error{
		"signal: killed": signal(syscall.SIGKILL), "signal: terminated": signal(syscall.SIGTERM),
		"sent SIGQUIT": signal(syscall.SIGQUIT), "sent SIGSEGV": signal(syscall.SIGSEGV), "out of real memory": limitMemory,
	} {
		r, err := disturbed(t, 1<<30, disturb)
		if r != nil || !errors.As(err, new(guests.Trouble)) || !strings.Contains(err.Error(), want) {
			t.Errorf("result %t, error %v; want only an error with %q", r != nil, err, want)
		}
	}
	if r, err := disturbed(t, 100, limitMemory); err != nil || len(r.Findings) > 0 {
		t.Errorf("a guest within the limit: %v", err)
	}
}

func TestAbsurdAllocationIsTheProgramsFault(t *testing.T) {
	if r, err := disturbed(t, 1<<40, limitMemory); err != nil || len(r.Findings) != 1 || r.Findings[0].Property != "panic" {
		t.Errorf("error %v, result %+v; want a panic", err, r)
	}
}

func TestGuestThatCannotStartIsAnError(t *testing.T) {
	node := named.Node(strings.Repeat("x", 1<<20))
	system := run.System{Chaos: time.Second, Build: func(s *run.Setup) { s.World.AddServer(node) }}
	if _, err := system.Run(faults.Plan{Version: faults.Version}, run.Options{}); !errors.As(err, new(guests.Trouble)) || !strings.Contains(err.Error(), "cannot start") {
		t.Errorf("error %v", err)
	}
	w := start(t, 1)
	w.AddServer(node)
	if w.RunUntil(1); len(w.Violations()) != 1 {
		t.Errorf("a bare world has the violations %v; it must not seem to pass", w.Violations())
	}
}

func TestOldLogLinesAreDropped(t *testing.T) {
	if all := output(t, runAlone(t, 1, named, "print")); strings.Count(all, "line ") != 1000 || strings.Contains(all, "dropped") {
		t.Errorf("within the limit the log is %.100q", all)
	}
	p := named
	p.MaxLog = 5000
	w := runAlone(t, 1, p, "print")
	log := output(t, w)
	if !strings.HasPrefix(log, "distsim: this line was dropped") || !strings.HasSuffix(log, "line 0998\nline 0999") {
		t.Errorf("the log begins with %.100q, and ends with %q", log, log[len(log)-50:])
	}
	if lines, records := strings.Count(log, "line 0"), count(w, sim.KindLog); lines < 300 || lines > 500 || records > 60 {
		t.Errorf("%d lines are kept, in %d records", lines, records)
	}
}

func TestEndDuringAnInspectionKeepsItsReason(t *testing.T) {
	for want, signal := range map[string]syscall.Signal{"signal: killed": syscall.SIGKILL, "sent SIGQUIT": syscall.SIGQUIT} {
		w := start(t, 1)
		id := w.AddClient(named.Node("allocate", "1"))
		w.RunUntil(sim.Time(time.Millisecond))
		if err := syscall.Kill(ownGuest(t), signal); err != nil {
			t.Fatal(err)
		}
		w.Node(id).(guests.Inspected).Inspect()
		w.RunClients(sim.Time(time.Hour))
		if got := fmt.Sprint(w.Violations()); !strings.Contains(got, want) {
			t.Errorf("the run ends with %s, want %q", got, want)
		}
	}
}
