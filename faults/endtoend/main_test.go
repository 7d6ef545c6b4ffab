// These tests use packages that import faults. Next to its internal tests, they would make go test compile those a second time.

package faults_test

import (
	"flag"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

func TestMain(m *testing.M) {
	flag.Parse()
	// Plain go test tries few cases of each property, unless the command asks for a number.
	if checks := flag.Lookup("rapid.checks"); testlevel.Quick() && checks.Value.String() == checks.DefValue {
		_ = checks.Value.Set("5") // a valid number
	}
	sweep.Main(m)
}
