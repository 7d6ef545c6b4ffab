package page_test

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/sim"
)

type (
	acquire struct{}
	expiry  struct{}
	grant   struct {
		term   int
		holder sim.NodeID
	}
)

// plainGrantor is a user's node with no code for the player.
type plainGrantor struct {
	holder sim.NodeID
	token  uint64
	until  int64
	log    []grant
	commit int
}

func (g *plainGrantor) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m.(type) {
	case acquire:
		g.holder = from
		g.token++
		g.until = env.Now() + int64(800*time.Millisecond)
		g.log = append(g.log, grant{len(g.log) + 1, from})
		env.Arm(expiry{}, 800*time.Millisecond)
	case expiry:
		g.holder = 0
		g.commit = len(g.log)
	}
}

// grantor has the method that docs/reference/sim.md shows.
type grantor struct{ plainGrantor }

func (g *grantor) Display(d *sim.Display) {
	d.Log(1, len(g.log), g.commit, func(i int) (int, any) { return g.log[i-1].term, g.log[i-1].holder })
	d.Lease("printer", g.holder, g.token, g.until)
}

// ownRun has a request that arrives 10ms after each full second. At 1.2s, the server's clock steps by 100ms,
// and begins to run twice as fast. At 3.005s the server crashes.
func ownRun(t *testing.T, server func() sim.Node) page.Run {
	t.Helper()
	system := &run.System{Chaos: 5 * time.Second, Quiet: time.Second, Build: func(s *run.Setup) {
		id := s.World.AddServer(server)
		s.World.AddClient(sim.Go(func(p *sim.Proc) {
			for range 4 {
				p.Send(id, acquire{})
				p.Sleep(time.Second)
			}
		}))
		s.World.At(1200*ms, func(w *sim.World) {
			w.StepWall(id, 100*time.Millisecond)
			w.Drift(id, 1_000_000)
		})
		s.World.At(3005*ms, func(w *sim.World) { w.Crash(id, 0) })
	}}
	system.World.Net.Latency = sim.Fixed(10 * time.Millisecond)
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}}, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	return page.Run{Result: r, Again: system.Run}
}

func TestPlayerNeedsNoCode(t *testing.T) {
	p := openPlayer(t, 1280, ownRun(t, func() sim.Node { return &plainGrantor{} }))
	p.seek(1005 * ms)
	p.shows(1, ".message", "c1 → n1 acquire")
	p.shows(0, ".timer", "expiry")
	p.seek(1110 * ms)
	p.shows(1, ".tile", "token=2")
	p.shows(1, ".timer", "expiry 700ms")
	p.seek(3011 * ms)
	p.shows(1, ".lost", "acquire (receiver down)")
}

func TestPlayerPlotsLatencyAndNamesRegions(t *testing.T) {
	system := &run.System{Chaos: 5 * time.Second, Quiet: time.Second, Build: func(s *run.Setup) {
		s.World.AddServer(func() sim.Node { return &plainGrantor{} })
		s.World.AddClient(sim.Go(func(p *sim.Proc) {
			for i := range 12 {
				call := p.Invoke(p.NextOp(), "work")
				p.Sleep(time.Duration(i+1) * 10 * time.Millisecond)
				[]func(){func() { call.OK("done") }, func() { call.Failed("no") }, func() { call.Unknown("timeout") }}[max(i-9, 0)]()
			}
		}))
	}}
	system.Service.Regions.Nodes = map[string][]sim.NodeID{"east": {sim.Server(1)}}
	crash := faults.Entry{Fault: faults.Crash{Target: faults.InRegion("east")}, At: 390 * ms, For: 195 * time.Millisecond}
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{crash}}, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	p := openPlayer(t, 1280, page.Run{Result: r, Again: system.Run})
	p.shows(1, ".tile", "in east")
	const marks = `["ok", "failed", "unknown"].map((x) => probe.all(".latency ." + x)[0].getAttribute("d").split("M").length - 1).join()`
	if got := ask[string](p, marks); got != "10,1,1" {
		t.Errorf("got %s successes, failures and unknown operations, want 10,1,1", got)
	}
	const band = `(([f, all]) => Math.round(100 * (f.x - all.x) / all.width) + "+" + Math.round(100 * f.width / all.width))([".fault", ".grid"].map((x) => probe.all(".latency " + x)[0].getBBox()))`
	if got := ask[string](p, band); got != "50+25" {
		t.Errorf("the band of the fault covers %s percent of the run, want 50+25", got)
	}
}

func TestPlayerDrawsALogAndALease(t *testing.T) {
	p := openPlayer(t, 1280, ownRun(t, func() sim.Node { return &grantor{} }))
	ask[bool](p, "probe.all('.logs')[0].open = true")
	p.seek(1300 * ms)
	p.shows(1, ".entry", "T1 ✓c1")
	p.shows(1, ".entry", "T2c1")
	p.shows(1, ".clock", "1.500 · 100% fast")
	p.shows(1, ".tile .timer", "expiry 410ms") // a timer ignores the step
	p.shows(1, ".leases", "c1 holds printer, token 2 310ms")
}

// faulty is a node whose Display does what it must not.
type faulty struct {
	plainGrantor
	env     *sim.Env
	display func(*sim.Env)
}

func (f *faulty) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	f.env = env
	f.plainGrantor.Step(env, from, m)
}

func (f *faulty) Display(*sim.Display) { f.display(f.env) }

func TestDisplayIsCalledOnlyForAReport(t *testing.T) {
	calls := 0
	r := ownRun(t, func() sim.Node { return &faulty{display: func(*sim.Env) { calls++ }} })
	before := calls
	write(t, r)
	if before != 0 || calls == 0 {
		t.Errorf("%d calls in the recorded run, and %d for its report", before, calls)
	}
}

func TestAFaultyDisplayIsReported(t *testing.T) {
	for want, display := range map[string]func(*sim.Env){
		"Display panicked=no log": func(*sim.Env) { panic("no log") },
		"did not repeat exactly":  func(env *sim.Env) { env.Cancel(expiry{}) },
	} {
		p := openPlayer(t, 1280, ownRun(t, func() sim.Node { return &faulty{display: display} }))
		p.shows(1, ".picture", want)
	}
}

// noisy has a field that changes every millisecond, and cannot be compressed.
type noisy struct{ state [4]uint64 }

func (n *noisy) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	for i := range n.state {
		n.state[i] = n.state[i]*6364136223846793005 + uint64(2*i+1)
	}
	env.Arm(expiry{}, time.Millisecond)
}

func TestFieldsCannotInflateAReport(t *testing.T) {
	r := ownRun(t, func() sim.Node { return &noisy{} })
	with, without := len(write(t, r)), len(write(t, page.Run{Result: r.Result}))
	if 2*with > 3*without {
		t.Errorf("the report grows from %d to %d bytes, want at most by half", without, with)
	}
	openPlayer(t, 1280, r).shows(1, ".note", "too large")
}

// A message of 10ms takes about 12 frames, and the idle 990ms after it about 18.
func TestPlayerSkipsIdleTime(t *testing.T) {
	p := openPlayer(t, 1280, ownRun(t, func() sim.Node { return &grantor{} }))
	for speed, frames := range map[int]int{1: 36, 4: 9} {
		p.seek(0)
		ask[int](p, "probe.control('speed').value = %d", speed)
		at := ask[[]float64](p, "probe.play(%d, 50)", frames)
		if early, end := at[frames/8], at[frames-1]; early <= 0 || early > 0.01 || end < 1 || end > 1.01 {
			t.Errorf("at speed %d the frames show %v, want the first message and then the second", speed, at)
		}
	}
}
