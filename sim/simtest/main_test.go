package simtest

import (
	"testing"

	"distsim/internal/dev/sweep"
)

func TestMain(m *testing.M) { sweep.Main(m) }
