package simtest

import (
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/sim"
)

// A test whose seeds all hold fails when the first ones take another course the second time.
func TestLeaksFailATest(t *testing.T) {
	m := newModule(t)
	output := m.fails(t, "counting runs", "", "deterministic violated, seed 3", "non-determinism", "earlier runs left behind", "record 3 differs", "SIM_SEEDS=1-3 go test -run '^TestInChild$'")
	if got := subtests(output); got != "seed-1 seed-2 seed-3 again" {
		t.Errorf("it ran %q, want no further seed", got)
	}
}

// repeating is a short test that wants its first seeds to run again.
func repeating() Config {
	cfg := calm()
	cfg.Repeat = hunt.RepeatedSeeds
	return cfg
}

// countingRuns lets the first runs sleep longer and longer.
func countingRuns() func(*testing.T, *sim.World) {
	runs := 0
	return func(_ *testing.T, w *sim.World) {
		runs = min(runs+1, 4)
		w.AddClient(busyFor(time.Duration(runs) * time.Millisecond))
	}
}

// skipping is a test that skips every seed in the middle of its run.
func skipping(t *testing.T, w *sim.World) {
	w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(time.Millisecond); t.Skip("of no interest") }))
}

func TestSkippedRunsDoNotHold(t *testing.T) {
	m := newModule(t)
	m.fails(t, "skipping", "SIM_SEEDS=1-3", "INCONCLUSIVE (see above) after no seeds (the test skipped 3 other runs)")
	m.passes(t, "skipping", "SIM_SEED=7", "in no seeds (the test skipped 1 other run)")
}

// What ends a case of rapid passes through a Proc: a case that is skipped is none, and hides no failure.
func TestRapidSkipsInAProc(t *testing.T) {
	setRapid(t, "nofailfile", "true")
	setRapid(t, "seed", "1")
	property := func(unlucky int) func(rt *rapid.T) {
		return func(rt *rapid.T) {
			plan := faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}}
			n := -1 // drawn once: a run that fails is repeated to record it
			o, err := Replay(Config{Chaos: time.Second, Quiet: time.Second}, plan, func(w *sim.World) {
				w.AddClient(sim.Go(func(*sim.Proc) {
					if n < 0 {
						n = rapid.IntRange(0, 9).Draw(rt, "n")
					}
					switch {
					case n == unlucky:
						panic("the system fails at seven")
					case n > 7:
						rt.Skip("of no interest")
					}
				}))
			})
			if err != nil || o.Failed() {
				rt.Fatalf("%v %v", o, err)
			}
		}
	}
	rapid.Check(t, property(-1))
	var notes recorder
	rapid.Check(&notes, property(7))
	if text := notes.String(); !strings.Contains(text, "fails at seven") {
		t.Errorf("shrunk to something else:\n%s", text)
	}
}
