// Package buildtest is for tests whose own executable is also the simctl that they start.
package buildtest

import (
	"os"

	"distsim/sim/run"
)

// ShareID hashes the executable once for all its processes, since that costs more than most commands. TestMain calls it first.
func ShareID() {
	const variable = "SIMCTL_TEST_BUILD"
	if id := os.Getenv(variable); id != "" {
		run.BuildID = func() string { return id }
	} else {
		os.Setenv(variable, run.BuildID())
	}
}
