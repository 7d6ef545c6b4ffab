//go:build linux && (amd64 || arm64)

package stress

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"syscall"
	"testing"
	"time"

	"distsim/internal/child"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

func bugs(t *testing.T) *Package {
	t.Helper()
	sweep.Only(t)
	return must(open(t.Context(), "./testdata/bugs"))(t)
}

// bugSeeds is within how many seeds each bug must be found.
const bugSeeds = 1000

func TestSweepFindsTheBugs(t *testing.T) {
	p := bugs(t)
	tests := newSweep(t, p, "^TestBug", 1, 1).Packages[0].Tests
	if len(tests) != 20 {
		t.Fatalf("there are %d bugs, want 20", len(tests))
	}
	for _, test := range tests {
		found := false
		for seed := uint64(1); !found && seed <= bugSeeds; seed++ {
			found = must(p.Run(usual.Attempt(test, seed)))(t).Kind != ""
		}
		if !found {
			t.Errorf("%s passes every seed", test.Name)
		}
	}
}

// TestSweepBesideGoTest logs how soon the seeds and go test -count find each bug, with the same limit on CPU time.
func TestSweepBesideGoTest(t *testing.T) {
	testlevel.ReleaseOnly(t, "a measurement that takes minutes")
	p := bugs(t)
	tests := newSweep(t, p, "^TestBug", 1, 1).Packages[0].Tests
	native := filepath.Join(t.TempDir(), "bugs.test")
	must(child.Go(t.Context(), "", nil, "test", "-c", "-vet=off", "-o", native, p.ImportPath))(t)
	for _, test := range tests {
		t.Logf("%-28s stress %s; go test -count %s", test.Name, trySeeds(t, p, test), repeat(t, native, test))
	}
}

// cpuSeconds is what each side of the comparison may spend on one bug.
const cpuSeconds = 3

// cpuUsed includes the children that have ended.
func cpuUsed() time.Duration {
	var children syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_CHILDREN, &children) // fails only for bad arguments
	var self syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &self)
	return time.Duration(self.Utime.Nano() + self.Stime.Nano() + children.Utime.Nano() + children.Stime.Nano()).Round(time.Millisecond)
}

// trySeeds runs seeds until one fails or the CPU time is up.
func trySeeds(t *testing.T, p *Package, test Test) string {
	t.Helper()
	seed := uint64(1)
	for start := cpuUsed(); cpuUsed()-start < cpuSeconds*time.Second; seed++ {
		if must(p.Run(usual.Attempt(test, seed)))(t).Kind != "" {
			return fmt.Sprintf("fails at seed %d after %v", seed, cpuUsed()-start)
		}
	}
	return fmt.Sprintf("passes %d seeds", seed-1)
}

// repeat runs a test natively until it fails or the CPU time is up. Without a timeout, Go's runtime reports a deadlock at once.
func repeat(t *testing.T, binary string, test Test) string {
	t.Helper()
	start := cpuUsed()
	limited := fmt.Sprintf(`ulimit -t %d && exec "$0" "$@"`, cpuSeconds)
	out, err := exec.CommandContext(t.Context(), "sh", "-c", limited, binary, "-test.run="+test.Pattern(), "-test.count=1000000000", "-test.failfast").CombinedOutput()
	switch {
	case regexp.MustCompile(`(?m)^(--- FAIL|panic|fatal error): `).Match(out):
		return fmt.Sprint("fails after ", cpuUsed()-start)
	case fmt.Sprint(err) != "signal: killed":
		t.Fatalf("%s: %v\n%s", test.Name, err, out)
	}
	return fmt.Sprint("passes for ", cpuUsed()-start)
}

func TestSweepPassesTheFixedTwins(t *testing.T) {
	p := bugs(t)
	from, to := sweep.Few(t, 1, 10_000, 25)
	r := must(newSweep(t, p, "^TestFixed", from, to).Run(t.Context()))(t)[0]
	if r.Count(Pass) != 20 {
		t.Errorf("got %+v, want 20 tests that pass", r)
	}
}
