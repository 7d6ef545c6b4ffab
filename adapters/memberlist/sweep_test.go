package memberlist

import (
	"testing"

	"distsim/internal/adaptertest"
)

func TestSweepRepeats(t *testing.T) { adaptertest.Repeats(t, Scenario()) }
