package compose

import (
	"testing"

	"distsim/internal/testlevel"
)

func TestMain(m *testing.M) {
	testlevel.Smoke()
	m.Run()
}
