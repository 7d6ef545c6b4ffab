package guestkits

import (
	"os"
	"testing"

	"distsim/internal/dev/testlevel"
)

func TestMain(m *testing.M) {
	testlevel.Smoke()
	if os.Getenv("SIM_SEEDS") == "" { // the examples would otherwise search for as long as a user's test does
		os.Setenv("SIM_SEEDS", "1-4")
	}
	m.Run()
}
