//go:build linux && (amd64 || arm64)

package guest_test

import (
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim/guest"
)

func init() {
	programs["large output"] = func() {
		size, _ := strconv.Atoi(os.Args[len(os.Args)-1])
		guest.Do("list", func() (string, error) { return strings.Repeat("x", size), nil })
		guest.Do("count", func() (int, error) { return size, nil })
	}
}

func TestLargeOutputs(t *testing.T) {
	record := func(size int) (*run.Result, error) {
		system := run.System{Chaos: time.Second, Build: func(s *run.Setup) { s.World.AddClient(named.Node("large output", strconv.Itoa(size))) }}
		return system.Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{})
	}
	const size = 5 << 20
	r, err := record(size)
	if err != nil {
		t.Fatal(err)
	}
	if h := r.Operations; len(r.Findings) > 0 || len(h) != 2 || h[0].Output != strings.Repeat("x", size) || h[1].Output != size {
		t.Errorf("%d operations and the findings %v, want two with their whole outputs", len(h), r.Findings)
	}
	if _, err := record(64 << 20); err == nil || !strings.Contains(err.Error(), "the limit is 64 MiB") {
		t.Errorf("beyond the limit: got the error %v, want one that names it", err)
	}
}
