package nats

import (
	"testing"

	"distsim/internal/adaptertest"
)

func TestSweepRepeats(t *testing.T) { adaptertest.Repeats(t, Scenario()) }
