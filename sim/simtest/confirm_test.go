package simtest

import (
	"testing"
	"time"

	"distsim/checker"
	"distsim/sim"
	"distsim/sim/history"
)

func init() {
	const odd = 30 // the only run that differs
	worlds, cfg := 0, calm()
	cfg.Judge = func([]history.Op) ([]checker.Result, error) {
		r := checker.Result{Property: "fickle", Verdict: checker.Violated, Detail: "it is wrong"}
		if worlds == odd {
			r.Verdict = checker.Holds
		}
		return []checker.Result{r}, nil
	}
	pausing := func(pause time.Duration) func(*testing.T, *sim.World) {
		return func(t *testing.T, w *sim.World) {
			worlds++
			serve(durable)(t, w)
			w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(time.Millisecond + pause*time.Duration(worlds/odd)) }))
		}
	}
	systems["seldom other events"] = system{cfg: cfg, build: pausing(time.Millisecond)}
	systems["seldom another verdict"] = system{cfg: cfg, build: pausing(0)}
}

func TestFailureThatRepeatsOnlyOftenSaysSo(t *testing.T) {
	newModule(t).fails(t, "seldom other events", "", "deterministic violated", "differs: ", "also: fickle violated")
	newModule(t).fails(t, "seldom another verdict", "", "deterministic violated", "the same events, but does not violate fickle")
}
