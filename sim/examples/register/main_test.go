package register

import (
	"testing"

	"distsim/internal/dev/testlevel"
)

func TestMain(m *testing.M) {
	testlevel.KeepRapidChecks()
	m.Run()
}
