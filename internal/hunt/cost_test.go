package hunt

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/internal/plan/matrix"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/sites"
	"distsim/sim"
)

func TestTheCostOfATestIsForecast(t *testing.T) {
	cost := Cost{cpu: 5 * time.Second, wall: 10 * time.Second, work: map[string]time.Duration{"db": 1e9, "web": 2.4e9, "a": 0.2e9, "setup": 0.4e9}}
	if got, want := cost.String(), "that took 5s of CPU time: web 60%, db 25%, setup 10%"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	for want, f := range map[string]Scope{
		"5s to 15s, so the default budget of 40s covers about 3 to 9 seeds; --for runs more": {CPU: DefaultCPULimit(), Seeds: 3000},
		"5s to 15s, so --cpu-time 1m0s covers about 5 to 13 seeds":                           {CPU: CPULimit{Time: time.Minute}},
		"5s to 15s, so --for 4m0s covers about 9 to 25 seeds":                                {For: 4 * time.Minute},
		"5s to 15s": {Seeds: 5},
	} {
		f.Workers = 1
		if got := cost.Forecast(f); !strings.HasSuffix(got, want) {
			t.Errorf("got %q, want %q at its end", got, want)
		}
	}
}

func TestTheForecastCountsWhatTheCacheDoesNotSpare(t *testing.T) {
	cost := Cost{cpu: time.Second, work: map[string]time.Duration{"web": 8 * time.Second}, shared: 7 * time.Second}
	const want = "1s to 11s once its boots are cached, so --cpu-time 1m0s covers about 6 to 61 seeds"
	if got := cost.Forecast(Scope{CPU: CPULimit{Time: time.Minute}, Workers: 1}); !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want %q at its end", got, want)
	}
}

func TestTheForecastOfAMatrixFollowsTheMachineAndThePreparation(t *testing.T) {
	b := &recovery.Baseline{RoundWork: 1_000_000, Sites: make([]sites.Site, 40)}
	allows := func(c matrix.Column, _ sim.NodeID) bool { return c == matrix.Reset }
	cost := Cost{matrix: matrix.Build(matrix.Test{Baseline: b, Allows: allows})}
	limits := Scope{CPU: CPULimit{Time: 30 * time.Second}, From: 1, Workers: 1}
	wantForecast := func(want string) {
		t.Helper()
		if got := cost.Forecast(limits); !strings.HasSuffix(got, want) {
			t.Errorf("got %q, want %q at its end", got, want)
		}
	}
	wantForecast("40 cells in seeds 1-2, and takes about 50s of CPU time; --cpu-time 30s covers about 25 of them")
	cost.pace = Pace{CPU: time.Second / 10, Work: 1_000_000} // from the cache
	wantForecast("about 50s of CPU time; --cpu-time 30s covers about 25 of them")
	cost.pace = Pace{CPU: 3 * time.Second, Work: 1_000_000}
	wantForecast("about 1m40s of CPU time; --cpu-time 30s covers about 13 of them")
	limits.Prepared.CPU = time.Minute
	wantForecast("covers about 1 of them")
	limits.CPU.Time = time.Hour
	wantForecast("random seeds use the rest of --cpu-time 1h0m0s")
}

// slowTest is a test whose run without faults lasts until it has been asked for its progress.
type slowTest struct {
	Test
	tick  chan time.Time
	noted chan struct{}
}

func (s slowTest) Control(watch func(string)) Control {
	watch("2.000s simulated")
	s.tick <- time.Time{}
	<-s.noted
	return Control{}
}

func TestALongRunWithoutFaultsShowsProgress(t *testing.T) {
	test := slowTest{tick: make(chan time.Time), noted: make(chan struct{})}
	var note string
	measure(test, test.tick, func(format string, args ...any) {
		note = fmt.Sprintf(format, args...)
		close(test.noted)
	})
	if !strings.HasPrefix(note, "still running after") || !strings.HasSuffix(note, ": 2.000s simulated") {
		t.Errorf("the note is %q", note)
	}
}
