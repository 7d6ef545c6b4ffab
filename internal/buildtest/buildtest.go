// Package buildtest saves tests from linking and hashing the commands that they start.
package buildtest

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	"distsim/internal/child"
	"distsim/sim/run"
)

// ShareID hashes the executable once for all its processes, since that costs more than most commands. TestMain calls it first.
// A copy of the executable is hashed anew.
func ShareID() {
	const variable = "SIMCTL_TEST_BUILD"
	self, _ := os.Executable() // if it fails, there is no hash either
	if id, ok := strings.CutPrefix(os.Getenv(variable), self+" "); ok {
		run.BuildID = func() string { return id }
	} else {
		os.Setenv(variable, self+" "+run.BuildID())
	}
}

// Simctl returns the path of a simctl that go build has made: the gate's, which DISTSIM_SIMCTL names, or else a new one
// in dir. root is a folder of distsim's own module.
func Simctl(root, dir string) (string, error) {
	if path := os.Getenv("DISTSIM_SIMCTL"); path != "" {
		return path, nil
	}
	path := filepath.Join(dir, "simctl.exe") // Windows needs the suffix
	_, err := child.Go(context.Background(), root, nil, "build", "-ldflags=-s", "-o", path, "distsim/cmd/simctl")
	return path, err
}
