package simtest

import (
	"fmt"
	"path/filepath"
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/advice"
	"distsim/internal/explain/account"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/history"
)

// halfDurable saves only the value 1. After a crash it has nothing, or that old value.
type halfDurable struct{ memory }

func (h *halfDurable) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	op, _ := m.(ask)
	h.durable = op.Value == 1
	h.memory.Step(env, from, m)
}

// judgeReads has two anomalies, whose details have the same words.
func judgeReads(h []history.Op) ([]checker.Result, error) {
	var written byte
	for _, op := range h {
		in := op.Input.(ask)
		out, _ := op.Output.(answer)
		switch {
		case op.Outcome != history.OK:
		case in.Access == spec.Write:
			written = in.Value
		case out.Value < written:
			r := checker.Result{Property: "fresh", Verdict: checker.Violated, Anomaly: "stale read", Ops: []history.Op{op}}
			if out.Value == 0 {
				r.Anomaly = "lost file"
			}
			r.Detail = fmt.Sprintf("read %d after write %d", out.Value, written)
			return []checker.Result{r}, nil
		}
	}
	return []checker.Result{{Property: "fresh", Verdict: checker.Holds}}, nil
}

func twoAnomalies() system {
	cfg := storm
	cfg.Seeds, cfg.Judge, cfg.KeepGoing = 200, judgeReads, true
	return system{cfg: cfg, build: func(_ *testing.T, w *sim.World) {
		w.AddServer(func() sim.Node { return &halfDurable{} })
		w.AddClient(sim.Go(func(p *sim.Proc) {
			for _, n := range []byte{2, 1, 3} {
				request(p, ask{Access: spec.Write, Value: n})
				for range 3 {
					request(p, ask{Access: spec.Read})
				}
			}
		}))
	}}
}

func init() { systems["with two anomalies"] = twoAnomalies() }

// A lost file takes fewer steps than a stale read.
func TestShrinkingKeepsAnOwnAnomaly(t *testing.T) {
	s := twoAnomalies()
	test, _ := ForSimctl(s.cfg, func(w *sim.World) { s.build(t, w) }, advice.GoTest)
	for seed := uint64(1); seed <= 200; seed++ {
		failed, _ := test.Run(seedPlan(seed), run.Options{})
		if len(failed.Findings) == 0 || failed.Findings[0].Evidence.OwnAnomaly != "stale read" {
			continue
		}
		small, err := reduce.Minimize(reduce.Subject{Run: test.Run}, failed, "fresh", account.CountFaults, reduce.Options{Budget: 100_000})
		if err != nil {
			t.Fatal(err)
		}
		if r, _ := test.Run(small.Plan, run.Options{}); r.Findings[0].Evidence.OwnAnomaly != "stale read" || small.Steps >= small.StepsBefore {
			t.Errorf("got %v in %d of %d steps, want a stale read in fewer", &r.Findings[0], small.Steps, small.StepsBefore)
		}
		return
	}
	t.Fatal("no seed has a stale read")
}

func TestOwnAnomaliesAreSeparateCauses(t *testing.T) {
	const released = "read … after write …"
	m := newModule(t)
	m.fails(t, "with two anomalies", quickly, "fresh: lost file: "+released, "fresh: stale read: "+released)

	s, kept := twoAnomalies(), map[string]int{}
	files, _ := filepath.Glob(filepath.Join(m.dir, "testdata", "sim", "TestInChild", "*-small.yaml"))
	for _, file := range files {
		plan, err := planfile.Read(file)
		if err != nil {
			t.Fatal(err)
		}
		o, err := Replay(s.cfg, plan, func(w *sim.World) { s.build(t, w) })
		if err != nil || !o.Failed() {
			t.Fatalf("%s does not fail: %v", file, err)
		}
		kept[o.Result.Findings[0].Evidence.OwnAnomaly]++
	}
	if kept["lost file"] != 1 || kept["stale read"] != 1 {
		t.Errorf("the shrunk plans have %v, want each anomaly once", kept)
	}

	m.know(t, "version: 1\ncause: fresh: "+released+"\nreason: written for an earlier release\n")
	m.passes(t, "with two anomalies", quickly)
	m.know(t, "version: 1\ncause: fresh: lost file: "+released+"\nreason: only one is known\n")
	m.fails(t, "with two anomalies", quickly, "fresh: stale read: "+released)
}

func TestReportForSimctlRerunsOnlyIfItCanBeStopped(t *testing.T) {
	s, runs := twoAnomalies(), 0
	test, _ := ForSimctl(s.cfg, func(w *sim.World) {
		runs++
		s.build(t, w)
	}, advice.GoTest)
	for seed := uint64(1); seed <= 200; seed++ {
		failed, _ := test.Run(seedPlan(seed), run.Options{Records: true})
		if len(failed.Findings) == 0 {
			continue
		}
		want := failed.Recorded().Expect
		want.Original = "seed.yaml"
		reruns := func(stop func() bool) int {
			runs = 0
			test.Report(failed, want, stop)
			return runs
		}
		plain, stopped, free := reruns(nil), reruns(func() bool { return true }), reruns(func() bool { return false })
		if plain > 0 || stopped > 0 || free == 0 {
			t.Errorf("got %d reruns without a stop, %d after one and %d before one", plain, stopped, free)
		}
		return
	}
	t.Fatal("no seed fails")
}
