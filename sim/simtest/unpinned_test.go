package simtest

import (
	"maps"
	"path/filepath"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/analysis"
	"distsim/internal/report/certify"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// fileCounter counts requests in a file. Without syncs, a crash takes the count back.
type fileCounter struct {
	syncs bool
	pause time.Duration // of its client, before each request
}

func (f fileCounter) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if m != "count" {
		return
	}
	file := env.File("count")
	file.Append([]byte{1})
	if f.syncs {
		file.Sync()
		env.SyncDir()
	}
	env.Reply(env.ReplyTo(), len(file.Bytes()))
}

func (f fileCounter) client(p *sim.Proc) {
	last := 0
	for range 5 {
		p.Sleep(f.pause)
		n, ok := sim.Call[int](p, sim.Server(1), "count", 50*time.Millisecond)
		if ok && n <= last {
			panic("the count went back")
		}
		last = max(last, n)
	}
}

func (f fileCounter) system() system {
	cfg := Standard()
	cfg.Seeds = 20
	return system{cfg: cfg, build: func(_ *testing.T, w *sim.World) {
		w.AddServer(func() sim.Node { return f })
		w.AddClient(sim.Go(f.client))
	}}
}

func init() {
	maps.Copy(systems, map[string]system{
		"counter":         fileCounter{pause: 100 * time.Millisecond}.system(),
		"counter, slower": fileCounter{pause: 105 * time.Millisecond}.system(),
		"counter, fixed":  fileCounter{pause: 100 * time.Millisecond, syncs: true}.system(),
	})
}

// A change may hide the run of a saved plan, whether that is plain or pins its schedule.
func TestSavedPlanOutlivesAnotherTimeout(t *testing.T) {
	for _, pinned := range []bool{false, true} {
		m := newModule(t)
		m.fails(t, "counter", "SIM_SHRINK=200ms", "the count went back")
		file := filepath.Join(m.dir, "testdata/sim/TestInChild", m.plans(t)[0])
		small, err := planfile.Read(file)
		if err != nil {
			t.Fatal(err)
		}
		how := "-small.yaml passes, but seed "
		if pinned {
			small, how = fewestSteps(t, small), "-small.yaml passes, but the unpinned plan in that file"
		}
		small.Faults = small.Faults[:0] // it must not survive by luck
		if err := planfile.Write(file, small); err != nil {
			t.Fatal(err)
		}
		m.fails(t, "counter, slower", "SIM_SHRINK=0", how)
		m.passes(t, "counter, fixed", "SIM_SHRINK=0", "-small.yaml passes now")

		for name, fixed := range map[string]bool{"counter, slower": false, "counter, fixed": true} {
			c, err := certify.Check(subjectNamed(t, name), small, "panic", certify.Options{})
			if err != nil || c.Unpinned != pinned || (c.Verdict == certify.Fixed) != fixed || (c.Example == nil) != fixed {
				t.Errorf("%s, pinned: %t: got %+v and error %v, want fixed: %t", name, pinned, c, err, fixed)
			}
		}
	}
}

func subjectNamed(t *testing.T, name string) reduce.Subject {
	s := systems[name]
	return newRunner(t, s.cfg, func(_ testing.TB, w *sim.World) { s.build(t, w) }).subject(t)
}

// fewestSteps is a plan of the counter with a minimized schedule.
func fewestSteps(t *testing.T, plan faults.Plan) faults.Plan {
	t.Helper()
	s := subjectNamed(t, "counter")
	failed, err := s.Run(plan, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	f, err := analysis.Run(s, failed, analysis.Options{Property: "panic", Certify: true, Search: reduce.Options{FewestSteps: true}, Budget: analysis.Budget{Search: 200_000}})
	if err != nil {
		t.Fatal(err)
	}
	f.Plan.Scenario = plan.Scenario
	return f.Plan
}
