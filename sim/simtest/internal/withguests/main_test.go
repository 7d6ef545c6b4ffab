//go:build linux && (amd64 || arm64)

package withguests

import (
	"testing"

	"distsim/internal/dev/testlevel"
)

func TestMain(m *testing.M) {
	testlevel.Smoke()
	m.Run()
}
