package cli

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/testrunner"
	"distsim/scenarios"
)

func TestTheCostOfATestIsForecast(t *testing.T) {
	cost := testCost{cpu: 5 * time.Second, wall: 10 * time.Second, work: map[string]time.Duration{"db": 1e9, "web": 2.4e9, "a": 0.2e9, "setup": 0.4e9}}
	if got, want := cost.String(), "that took 5s of CPU time: web 60%, db 25%, setup 10%"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	for want, f := range map[string]huntFlags{
		"5s to 15s, so the default budget of 40s covers about 3 to 9 seeds; --for runs more": {budgeted: true, seeds: seedRange{from: 1, to: 3000}},
		"5s to 15s, so --for 4m0s covers about 9 to 25 seeds":                                {limit: 4 * time.Minute, seeds: seedRange{from: 1, to: 1<<64 - 1, open: true}},
		"5s to 15s": {seeds: seedRange{from: 1, to: 5}},
	} {
		f.workers = 1
		if got := cost.forecast(&f, 40*time.Second); !strings.HasSuffix(got, want) {
			t.Errorf("got %q, want %q at its end", got, want)
		}
	}
}

func TestAPassThatShowsLittleHasAWarning(t *testing.T) {
	for _, c := range []struct {
		ran      uint64
		struck   int
		budgeted bool
		want     string
	}{{3, 1, true, "only 3 seeds ran"}, {3, 1, false, ""}, {30, 1, true, ""}, {30, 0, true, "no run had any fault; run more"}} {
		rep := &scenarios.HuntReport{Ran: c.ran}
		rep.Coverage.Faults = []faults.Tally{{Kind: "crash", Planned: 1, Struck: c.struck}}
		if got := strings.Join(weakPass(rep, &huntFlags{budgeted: c.budgeted}), "\n"); !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestAStoredTestWithoutOperationsFails(t *testing.T) {
	for _, hasChecker := range []bool{true, false} {
		rep := &scenarios.HuntReport{From: 1, Ran: 2}
		rep.Coverage.Runs, rep.Coverage.NeedsSuccess = 2, hasChecker
		if got := nothingChecked(rep); strings.HasPrefix(got, "no operation was recorded in 2 runs") != hasChecker {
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

// slowTest is a test whose run without faults lasts until it has been asked for its progress.
type slowTest struct {
	testrunner.Runner
	tick  chan time.Time
	noted chan struct{}
}

func (slowTest) CPUTime() time.Duration { return 0 }

func (s slowTest) Control(watch func(string)) testrunner.Control {
	watch("2.000s simulated")
	s.tick <- time.Time{}
	<-s.noted
	return testrunner.Control{}
}

func TestALongRunWithoutFaultsShowsProgress(t *testing.T) {
	test := slowTest{tick: make(chan time.Time), noted: make(chan struct{})}
	var note string
	measureTest(test, test.tick, func(format string, args ...any) {
		note = fmt.Sprintf(format, args...)
		close(test.noted)
	})
	if !strings.HasPrefix(note, "still running after") || !strings.HasSuffix(note, ": 2.000s simulated") {
		t.Errorf("the note is %q", note)
	}
}
