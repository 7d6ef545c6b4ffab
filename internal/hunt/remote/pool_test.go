package remote

import (
	"fmt"
	"os"
	"testing"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// The test starts itself as the other process, whose runs name it in an error.
func TestABusyPoolStartsCopiesUpToItsLimit(t *testing.T) {
	if this, _ := Serves(t.Name()); this {
		s := &Server{Connections: 1, Copy: Self(t.Name(), 0), Decode: func([]byte) (faults.Plan, error) { return faults.Plan{}, nil }}
		s.Subject = reduce.Subject{Run: func(faults.Plan, run.Options) (*run.Result, error) { return nil, fmt.Errorf("process %d", os.Getpid()) }}
		if err := s.Serve(); err != nil {
			t.Fatal(err)
		}
		return
	}
	usual := Patience
	Patience = 0
	defer func() { Patience = usual }()
	plan := faults.Plan{Version: faults.Version, Scenario: "any", Seed: 1}
	pool := poolOfSelf(t, 2)
	first := pool.Borrow()
	_, ofFirst := first.Run(plan, run.Options{})
	_, ofCopy := pool.Run(plan, run.Options{})
	var pids [2]int
	if _, err := fmt.Sscanf(fmt.Sprint(ofFirst, " ", ofCopy), "process %d process %d", &pids[0], &pids[1]); err != nil || pids[0] == pids[1] {
		t.Errorf("got %q and %q, want two processes", ofFirst, ofCopy)
	}
	if pool.mayCopy() {
		t.Error("the pool exceeds its limit")
	}

	t.Setenv(WorkersVariable, "0")
	pool = poolOfSelf(t, 2)
	if pool.mayCopy() {
		t.Errorf("the pool ignores %s", WorkersVariable)
	}
}

func poolOfSelf(t *testing.T, limit int) *Pool {
	t.Helper()
	binary, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	host, err := StartBinary(t.Context(), binary, "", "remote", t.Name())
	if err != nil {
		t.Fatal(err)
	}
	pool := host.Pool(limit)
	t.Cleanup(pool.Close)
	return pool
}
