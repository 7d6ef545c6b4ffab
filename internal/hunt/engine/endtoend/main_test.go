// These tests use the catalog, which imports engine. Next to its internal tests, they would make go test compile that a second time.

package engine_test

import (
	"testing"

	"distsim/internal/dev/sweep"
)

func TestMain(m *testing.M) {
	sweep.Main(m)
}
