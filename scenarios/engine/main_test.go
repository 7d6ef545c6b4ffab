package engine

import (
	"testing"

	"distsim/sim/simtest/sweep"
)

func TestMain(m *testing.M) { sweep.Main(m) }
