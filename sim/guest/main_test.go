//go:build linux && (amd64 || arm64)

package guest_test

import (
	"strings"
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
	"distsim/sim"
	"distsim/sim/guest"
)

func TestMain(m *testing.M) {
	testlevel.Smoke(TestProgramsTalkAndRepeat)
	m.Run()
}

func TestProgramsTalkAndRepeat(t *testing.T) {
	echo := guest.Build(t, "./testdata/echo")
	run := func(seed uint64) string {
		w := start(t, seed)
		w.AddServer(echo.Node())
		w.AddClient(echo.Node("n1"))
		w.RunClients(sim.Time(time.Hour))
		return output(t, w)
	}
	first, again, other := run(1), run(1), run(2)
	if !strings.HasPrefix(first, "echoed ") || again != first || other == first {
		t.Errorf("seeds 1, 1 and 2 print %q, %q and %q; want an echoed number that follows the seed", first, again, other)
	}
}
