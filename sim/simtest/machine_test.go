package simtest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"distsim/sim"
)

// slowly runs a correct test on a machine that takes a minute for each seed, by its meter.
func slowly(t *testing.T, cfg Config, byRapid bool) {
	now := time.Now()
	meter := func() (time.Time, time.Duration) {
		now = now.Add(time.Minute)
		return now, 0
	}
	if !byRapid {
		r := newRunner(t, cfg, func(_ testing.TB, w *sim.World) { serve(durable)(t, w) })
		r.meter = meter
		r.test(t)
		return
	}
	h := newSearch(t, cfg, func(w *sim.World) { serve(durable)(t, w) })
	h.meter = meter
	h.checkPlans(t)
}

func standardRegister() Config {
	cfg := Standard().Without("duplicate")
	cfg.Judge = storm.Judge
	return cfg
}

// drifting has a server whose timer is longer in each run.
func drifting(seeds int, skipsFirst bool) func(*testing.T) {
	return func(t *testing.T) {
		var delay time.Duration
		Run(t, Config{Seeds: seeds}, func(t *testing.T, w *sim.World) {
			if skipsFirst && w.Seed() < 5 {
				t.Skip()
			}
			delay += time.Millisecond
			w.At(sim.Time(delay), func(w *sim.World) { w.Crash(sim.Server(1), sim.LoseAll) })
			w.AddServer(durable)
		})
	}
}

func init() {
	properties["slow"] = func(t *testing.T) { slowly(t, standardRegister(), false) }
	properties["slow with rapid"] = func(t *testing.T) { slowly(t, standardRegister(), true) }
	properties["slow with 100 checks"] = func(t *testing.T) { slowly(t, storm, true) }
	properties["drifting once"], properties["drifting"] = drifting(1, false), drifting(5, false)
	properties["drifting after skips"] = drifting(8, true)
}

func TestATestThatIsTooSlowIsInconclusive(t *testing.T) {
	m := newModule(t)
	m.flags = []string{"-test.timeout=20m"}
	m.fails(t, "slow", "", "INCONCLUSIVE", "too slow", "set Config.Seeds to ")
	m.fails(t, "slow", "SIM_SEEDS=100", "INCONCLUSIVE", "set SIM_SEEDS=")
	m.fails(t, "slow with rapid", "", "INCONCLUSIVE", "add -rapid.checks=")
	m.fails(t, "slow with 100 checks", "", "INCONCLUSIVE", "add -rapid.checks=")
	m.passes(t, "slow", "SIM_TIME=5m")
}

func TestEveryTestRepeatsASeed(t *testing.T) {
	for _, system := range []string{"drifting once", "drifting", "drifting after skips"} {
		newModule(t).fails(t, system, "", "deterministic violated")
	}
	newModule(t).fails(t, "drifting", "SIM_SEEDS=1000", "deterministic violated")
}

// go test removes the executable, so a result that depends on it is never reused.
func TestOnlyCheckKeepsItsResultFromTheCache(t *testing.T) {
	for system, want := range map[string]bool{"durable under any plan": true, "in a storm": false} {
		m, log := newModule(t), filepath.Join(t.TempDir(), "log")
		m.flags = []string{"-test.testlogfile=" + log}
		m.passes(t, system, "PWD="+m.dir)
		self, _ := os.Executable()
		if text, _ := os.ReadFile(log); strings.Contains(string(text), self+"\n") != want {
			t.Errorf("%s depends on the executable: got %t, want %t\n%s", system, !want, want, text)
		}
	}
}
