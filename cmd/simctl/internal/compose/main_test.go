package compose

import (
	"testing"

	"distsim/internal/dev/testlevel"
)

func TestMain(m *testing.M) {
	testlevel.Smoke()
	m.Run()
}
