package protocoltest_test

import (
	"testing"

	"distsim/sim"
	"distsim/sim/simtest"
)

// These are the tests of docs/reference/own-protocol.md with all their seeds. The release check kit_mutants adds them to scenarios/protocoltest.

func TestManualRaft(t *testing.T) {
	simtest.Run(t, myRaft.Config(), func(_ *testing.T, w *sim.World) { myRaft.Build(w) })
}

func TestManualBank(t *testing.T) {
	simtest.Run(t, myBank.Config(), func(_ *testing.T, w *sim.World) { myBank.Build(w) })
}

func TestManualLock(t *testing.T) {
	simtest.Run(t, skewed(), func(_ *testing.T, w *sim.World) { myLock.Build(w) })
}
