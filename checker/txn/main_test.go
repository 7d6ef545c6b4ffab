package txn_test

import (
	"testing"

	"distsim/internal/dev/sweep"
)

func TestMain(m *testing.M) { sweep.Main(m) }
