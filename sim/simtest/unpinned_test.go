package simtest

import (
	"maps"
	"path/filepath"
	"testing"
	"time"

	"distsim/faults/planfile"
	"distsim/sim"
	"distsim/sim/run/certify"
	"distsim/sim/run/triage"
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

func TestUnpinnedPlanOutlivesAnotherTimeout(t *testing.T) {
	m := newModule(t)
	m.fails(t, "counter", "SIM_SHRINK=200ms", "the count went back")
	file := "testdata/sim/TestInChild/" + m.plans(t)[0]
	small, err := planfile.Read(filepath.Join(m.dir, file))
	if err != nil {
		t.Fatal(err)
	}
	small.Faults = small.Faults[:0] // the pinned schedule must not survive by luck
	if err := planfile.Write(filepath.Join(m.dir, file), small); err != nil {
		t.Fatal(err)
	}
	m.fails(t, "counter, slower", "SIM_SHRINK=0", "-small.yaml passes, but the unpinned plan in that file")
	m.passes(t, "counter, fixed", "SIM_SHRINK=0", "-small.yaml passes now")

	for name, fixed := range map[string]bool{"counter, slower": false, "counter, fixed": true} {
		s := systems[name]
		r := newRunner(t, s.cfg, func(_ testing.TB, w *sim.World) { s.build(t, w) })
		c, err := triage.CheckFix(r.subject(t), small, "panic", certify.Options{})
		if err != nil || !c.Unpinned || (c.Verdict == certify.Fixed) != fixed || (c.Example == nil) != fixed {
			t.Errorf("%s: got %+v and error %v, want a check of the unpinned plan, fixed: %t", name, c, err, fixed)
		}
	}
}
