package counter

import (
	"testing"

	"distsim/sim/simtest"
)

func TestCounter(t *testing.T) { simtest.Run(t, simtest.Config{System: Scenario()}, nil) }
