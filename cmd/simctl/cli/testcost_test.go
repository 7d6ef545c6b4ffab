package cli

import (
	"slices"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
)

func TestAPassThatShowsLittleHasANote(t *testing.T) {
	for _, c := range []struct {
		ran      uint64
		budgeted bool
		want     string
	}{{3, true, "only 3 seeds ran"}, {3, false, ""}, {30, true, ""}} {
		rep := &engine.HuntReport{Ran: c.ran}
		rep.Coverage.Faults = []faults.Tally{{Kind: "crash", Planned: 1, Struck: 1}}
		if got := strings.Join(weakPass(rep, &huntFlags{cpu: hunt.CPULimit{Default: c.budgeted}}), "\n"); !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestAStoredTestWithoutOperationsFails(t *testing.T) {
	for _, hasChecker := range []bool{true, false} {
		rep := &engine.HuntReport{From: 1, Ran: 2, Test: &hunt.Totals{}}
		rep.Coverage.Runs, rep.Coverage.NeedsSuccess = 2, hasChecker
		rep.Restore(rep.Doubts)
		if got := rep.Sweep().WhyVacuous(); strings.HasPrefix(got, "no operation was recorded in 2 runs") != hasChecker {
			t.Errorf("with a checker %v: got %q", hasChecker, got)
		}
	}
}

func TestTheTailOfALogBeginsWithItsError(t *testing.T) {
	message := []string{"Error: Cannot find module 'x'", "Require stack:", "- /opt/a.js"}
	frames := slices.Repeat([]string{"    at f (a.js:1:1)"}, 9)
	end := []string{"}", "", "Node.js v18.19.0"}
	want := slices.Concat(message, []string{"…"}, frames[:5], end)
	if got := logTail(slices.Concat([]string{"starting"}, message, frames, end)); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := logTail(strings.Fields("1 2 3 4 5 6 7 8 9 10")); strings.Join(got, " ") != "3 4 5 6 7 8 9 10" {
		t.Errorf("a plain log ends with %q", got)
	}
}
