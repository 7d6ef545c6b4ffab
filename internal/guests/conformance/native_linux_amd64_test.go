package conformance

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
)

// traced runs a native program to its end, and returns what it has printed.
func traced(t *testing.T, seed uint64, node func() sim.Node) string {
	t.Helper()
	w := sim.New(sim.Config{Seed: seed, Records: true})
	defer w.Close()
	w.AddClient(node)
	if w.RunClients(sim.Time(time.Hour)); len(w.Violations()) > 0 {
		t.Errorf("seed %d: %v", seed, w.Violations())
	}
	return output(w)
}

// TestUnderTracer runs this executable as a native program, on Go's own runtime.
func TestUnderTracer(t *testing.T) {
	self := guest.Native(t, os.Args[0])
	for _, c := range cases() {
		t.Run(c.Name, func(t *testing.T) {
			if out := traced(t, 1, forCase(self, c.Name).Node("-test.v", "-test.run=^TestOnLinux$/^"+c.Name+"$")); !strings.Contains(out, "--- PASS: TestOnLinux/"+c.Name+" ") {
				t.Error(out)
			}
		})
	}
}

func TestCOnLinuxAndUnderTracer(t *testing.T) {
	exe := filepath.Join(t.TempDir(), "suite")
	if out, err := exec.Command("cc", "-pthread", "-o", exe, "testdata/c/suite.c").CombinedOutput(); errors.Is(err, exec.ErrNotFound) {
		t.Skip("the cases need a C compiler")
	} else if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	names, err := exec.Command(exe).Output()
	if err != nil || len(names) == 0 {
		t.Fatalf("the suite lists no cases: %v", err)
	}
	program := guest.Native(t, exe)
	for name := range strings.FieldsSeq(string(names)) {
		t.Run(name, func(t *testing.T) {
			real := exec.Command(exe, name)
			real.Dir = t.TempDir()
			if out, err := real.CombinedOutput(); err != nil || string(out) != "passed\n" {
				t.Fatalf("on Linux: %v\n%s", err, out)
			}
			for seed := range uint64(4) {
				if out := traced(t, seed, program.Node(name)); !strings.HasSuffix(out, "passed\n") {
					t.Fatalf("under the tracer, seed %d:\n%s", seed, out)
				}
			}
		})
	}
}

func TestConnectionFaultsUnderTracer(t *testing.T) {
	self := guest.Native(t, os.Args[0])
	testConnectionFaults(t, func(role string) func() sim.Node { return self.Node(asRole, role) })
}
