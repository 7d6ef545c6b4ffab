package memberlist

import (
	"testing"

	"distsim/internal/adaptertest"
)

func TestSweepRepeats(t *testing.T) { adaptertest.Repeats(t, Scenario()) }

// Shutdown holds nodeLock while it waits for the UDP listener, which waits for a packet handler that needs the lock.
// https://github.com/hashicorp/memberlist/commit/60e8eda
func TestSweepKnownBugs(t *testing.T) {
	adaptertest.Bug{Plan: "testdata/shutdown-deadlock.yaml", Property: "deadlock", Fixed: "v0.1.3", Seeds: 300}.Check(t, Scenario())
}
