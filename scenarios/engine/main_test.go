package engine_test

import (
	"testing"

	"distsim/scenarios"
	"distsim/scenarios/engine"
	"distsim/sim/simtest/sweep"
)

func TestMain(m *testing.M) {
	engine.All = scenarios.All
	sweep.Main(m)
}
