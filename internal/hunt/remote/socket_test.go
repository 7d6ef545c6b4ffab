package remote

import (
	"encoding/gob"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// The path of a socket has room for a hundred bytes, and TMPDIR may be longer.
func TestListenWithLongTemporaryFolder(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows has neither TMPDIR nor /tmp")
	}
	long := filepath.Join(t.TempDir(), strings.Repeat("x", 120))
	if err := os.Mkdir(long, 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("TMPDIR", long)
	l, err := listen()
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(filepath.Dir(l.Addr().String()))
	defer l.Close()
	if left, err := os.ReadDir(long); err != nil || len(left) > 0 {
		t.Errorf("in TMPDIR there is %v, want nothing; %v", left, err)
	}
}

// TestHangs is what the child of TestHungUp runs: a plan that never ends.
func TestHangs(t *testing.T) {
	if this, _ := Serves(t.Name()); !this {
		t.Skip("run by another test")
	}
	decode := func([]byte) (faults.Plan, error) { return faults.Plan{}, nil }
	hangs := reduce.Subject{Run: func(faults.Plan, run.Options) (*run.Result, error) { select {} }}
	_ = (&Server{Connections: 1, Decode: decode, Subject: hangs}).Serve()
}

// A test does not outlive simctl, even if its run does not end.
func TestHungUp(t *testing.T) {
	l, err := listen()
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(filepath.Dir(l.Addr().String()))
	defer l.Close()
	cmd := exec.Command(os.Args[0], "-test.run=^TestHangs$")
	cmd.Env = append(os.Environ(), AddressVariable+"="+l.Addr().String(), TestVariable+"=TestHangs")
	if err := cmd.Start(); err != nil {
		t.Skipf("no child process: %v", err)
	}
	over := time.AfterFunc(20*time.Second, func() { _ = cmd.Process.Kill() })
	conns, err := accept(l)
	if err != nil {
		t.Fatal(err)
	}
	if err := gob.NewEncoder(conns[0]).Encode(request{}); err != nil {
		t.Fatal(err)
	}
	conns[0].Close()
	_ = cmd.Wait()
	if !over.Stop() {
		t.Error("the test went on after its caller had hung up")
	}
}
