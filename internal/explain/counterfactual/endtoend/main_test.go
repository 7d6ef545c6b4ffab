// These tests use packages that import counterfactual. Next to its internal tests, they would make go test compile those a second time.

package counterfactual_test

import (
	"testing"

	"distsim/internal/dev/sweep"
)

func TestMain(m *testing.M) { sweep.Main(m) }
