package simtest

import (
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/dev/reporttest"
)

func TestFailureFitsOneScreenWithoutV(t *testing.T) {
	for _, env := range []string{"", "SIM_SHRINK=0"} {
		m := newModule(t)
		m.flags = []string{"-test.v=false"}
		out := m.fails(t, "forgetful", env, "✗ ", "Add -v or open the page for ", "replay: ", "FAIL (see above) after seed 1\n")
		if strings.Count(out, "\n") > 30 || strings.Contains(out, " starts: ") || strings.Contains(out, "simulated   ") {
			t.Errorf("with %q, want at most 30 lines, without steps and totals:\n%s", env, out)
		}
		page := reporttest.Read(t, filepath.Join(m.dir, "testdata/sim/TestInChild/seed-1.html"))
		contains(t, page.Why, "Totals of the search, after 1 run:", "simulated   ")
	}
}

func TestHintsGiveWayBeforeTheOutline(t *testing.T) {
	const (
		fault = "! 1   0.001s  a fault\n              that wraps\n"
		rows  = fault + "  2   0.002s  a long row\n              that wraps\n"
		hints = "Hints:\n? 0.003s  a long hint\n          that wraps\n"
	)
	for room, want := range map[int]string{
		7: rows + hints,
		6: rows + "Hints:\n? 0.003s  a long …\n",
		5: rows,
		3: fault + "  2   0.002s  a long …\n",
		1: fault,
	} {
		if got := shortened(rows, hints, room); got != want {
			t.Errorf("in %d lines: got\n%s\nwant\n%s", room, got, want)
		}
	}
}
