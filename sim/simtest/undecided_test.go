package simtest

import (
	"os"
	"strconv"
	"testing"

	"distsim/checker"
	"distsim/internal/doubt"
	"distsim/sim"
	"distsim/sim/history"
)

func init() {
	cfg, runs := calm(), 0
	cfg.Seeds, cfg.Repeat = 100, -1
	cfg.Judge = func([]history.Op) ([]checker.Result, error) {
		every, _ := strconv.Atoi(os.Getenv("EVERY"))
		r := checker.Result{Property: "hard", Verdict: checker.Holds, Witnessed: true}
		if runs%every == 0 || runs > 100 { // the latter are reruns
			r.Verdict, r.Detail = checker.Unknown, "out of steps"
		}
		return []checker.Result{r.WithRetry(func(checker.Budget) checker.Result { return r })}, nil
	}
	build := func(t *testing.T, w *sim.World) {
		w.At(0, func(*sim.World) { runs++ }) // a world that is only looked at does not count
		serve(durable)(t, w)
	}
	systems["hard to check"] = system{cfg: cfg, build: build}
	systems["hard to check under any plan"] = system{cfg: cfg, build: build, check: true}
}

func TestOnlyAFewRunsMayBeUndecided(t *testing.T) {
	newModule(t).passes(t, "hard to check", "EVERY=40", "2 of 100 runs exceeded a checker's budget (seed 40, 80)")
	newModule(t).fails(t, "hard to check", "EVERY=1 SIM_SEED=3", "hard inconclusive", "seed-3.yaml")
	for _, system := range []string{"hard to check", "hard to check under any plan"} {
		newModule(t).passes(t, system, "EVERY=20 RAPID_SEED=1", "5 of 100 runs")
		newModule(t).fails(t, system, "EVERY=16 RAPID_SEED=1", "6 of 100 runs", "hard inconclusive", "replay:")
		newModule(t).fails(t, system, "EVERY=1 RAPID_SEED=1", "20 of 20 runs")
	}
}

func init() {
	cfg, worlds := calm(), 0
	cfg.Seeds, cfg.Repeat = 40, -1
	cfg.Judge = func([]history.Op) ([]checker.Result, error) {
		r := checker.Result{Property: "hard", Verdict: checker.Holds, Witnessed: true}
		if worlds == 7 {
			r.Verdict, r.Evidence.Suspect, r.Evidence.Doubt = checker.Unknown, true, &doubt.Doubt{Name: doubt.Undecided, Text: "it looks wrong"}
		}
		return []checker.Result{r.WithRetry(func(checker.Budget) checker.Result { return r })}, nil
	}
	systems["suspicious"] = system{cfg: cfg, build: func(t *testing.T, w *sim.World) {
		worlds++
		serve(durable)(t, w)
	}}
}

func TestSuspiciousHistoryIsInconclusive(t *testing.T) {
	newModule(t).fails(t, "suspicious", "", "1 of 40 runs exceeded a checker's budget", "in seed 7, it looks wrong", "INCONCLUSIVE")
}
