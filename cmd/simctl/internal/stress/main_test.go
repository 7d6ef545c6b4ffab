//go:build linux && (amd64 || arm64)

package stress

import (
	"testing"

	"distsim/internal/testlevel"
)

func TestMain(m *testing.M) {
	testlevel.Smoke(TestFailureShrinksToItsLineAndReplays)
	m.Run()
}
