// These are the examples of the tutorial and the manual. In the directory of package sim, they would make go test
// compile everything that they import a second time.

package sim_test

import (
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

func TestMain(m *testing.M) {
	testlevel.KeepRapidChecks()
	sweep.Main(m)
}
