//go:build linux && (amd64 || arm64)

package stress

import (
	"testing"

	"distsim/internal/dev/testlevel"
)

func TestMain(m *testing.M) {
	testlevel.Smoke(TestFailureShrinksToItsLineAndReplays)
	m.Run()
}
