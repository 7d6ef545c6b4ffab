// Package buildtest is for tests whose own executable is also the command that they start.
package buildtest

import (
	"os"
	"strings"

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
