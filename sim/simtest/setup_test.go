package simtest

import (
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// catalog keeps one value in a file, and never syncs it. It answers nothing until it has been up for a while.
type catalog struct{ readyAfter time.Duration }

func (c catalog) Step(env *sim.Env, _ sim.NodeID, msg sim.Message) {
	op, ok := msg.(ops.Op)
	if !ok || env.Elapsed() < c.readyAfter {
		return
	}
	file := env.File("value")
	if op.Kind == ops.Put {
		file.Append([]byte(op.Value))
		env.Reply(env.ReplyTo(), ops.Result{OK: true})
		return
	}
	value := string(file.Bytes())
	env.Reply(env.ReplyTo(), ops.Result{Value: value, Found: value != ""})
}

func fillCatalog(p *sim.Proc) {
	p.Invoke(p.NextOp(), "migrate").OK(true) // no checker knows this operation
	callMailer[ops.Result](p, ops.Op{Kind: ops.Put, Key: "k", Value: "v"})
}

func readCatalog(p *sim.Proc) {
	for range 10 {
		callMailer[ops.Result](p, ops.Op{Kind: ops.Get, Key: "k"})
		p.Sleep(50 * time.Millisecond)
	}
}

func cataloging(readyAfter time.Duration) func(*sim.World) {
	return func(w *sim.World) {
		w.AddServer(func() sim.Node { return catalog{readyAfter} })
		w.AddClient(sim.Go(readCatalog))
	}
}

func setUp() Config {
	cfg := Standard().WithClientCrashes()
	cfg.Setup, cfg.Judge = sim.Go(fillCatalog), Linearizable(spec.KV())
	return cfg
}

func TestSetupComesFirstAndIsDurable(t *testing.T) {
	cfg, build, crashes := setUp(), cataloging(time.Second), 0
	for seed := uint64(1); seed <= 40; seed++ {
		o := Try(cfg, seed, build)
		start, h := o.Plan.Start, o.World.History()
		if o.Failed() || start < sim.Time(time.Second) || o.Result.Phases[0].From != start {
			t.Fatalf("got %v with the start at %v and the phases %v", o, start, o.Result.Phases)
		}
		if i := slices.IndexFunc(h, func(op history.Op) bool { return op.Setup != (sim.Time(op.InvokedAt) < start) }); i >= 0 {
			t.Errorf("seed %d: %v began at %v, and the start is at %v", seed, h[i], h[i].InvokedAt, start)
		}
		for _, e := range o.Plan.Faults {
			if e.At < start || slices.Contains(words(e.String()), o.Result.SetupClient.String()) {
				t.Errorf("seed %d has %v, which disturbs the setup; that ends at %v", seed, e, start)
			}
		}
		if n := slices.IndexFunc(h, func(op history.Op) bool { return !op.Setup }); o.Result.Coverage.Operations != len(h)-n || o.Result.WorkloadClients() != 1 {
			t.Errorf("seed %d counts %d operations of %d clients, want %d of one", seed, o.Result.Coverage.Operations, o.Result.WorkloadClients(), len(h)-n)
		}
		if again := mustReplay(t, cfg, reread(t, o.Plan), build); again.Hash() != o.Hash() {
			t.Errorf("seed %d: its plan gives another run", seed)
		}
		crashes += int(o.World.Incarnation(sim.Server(1))) - 1
	}
	if crashes == 0 {
		t.Error("the server never crashed")
	}
}

// The control of the test above.
func TestWhatAClientWritesIsNotDurable(t *testing.T) {
	cfg := Config{Script: []faults.Entry{crashAt(200 * time.Millisecond)}, Judge: Linearizable(spec.KV())}
	contains(t, Try(cfg, 1, func(w *sim.World) {
		cataloging(0)(w)
		w.AddClient(sim.Go(func(p *sim.Proc) { callMailer[ops.Result](p, ops.Op{Kind: ops.Put, Key: "k", Value: "v"}) }))
	}).String(), "linearizable violated")
}

func crashAt(at time.Duration) faults.Entry {
	return faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1)), Model: sim.LoseAll}, At: sim.Time(at), For: time.Millisecond}
}

func words(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

func TestTimesOfFaultsAroundASetup(t *testing.T) {
	const second = sim.Time(time.Second)
	cfg := Config{Setup: sim.Go(func(p *sim.Proc) { p.Sleep(2*time.Second - time.Millisecond) })}
	for _, c := range []struct {
		name        string
		start       sim.Time
		wantStart   sim.Time
		first, then sim.Time // the crashes that were listed for 1s and 2.2s
	}{
		{"no start", 0, 2 * second, 2 * second, 22 * second / 10},
		{"a slower setup", second, 2 * second, 2 * second, 32 * second / 10},
		{"a faster setup", 21 * second / 10, 21 * second / 10, 21 * second / 10, 22 * second / 10},
	} {
		plan := faults.Plan{Version: faults.Version, Start: c.start, Faults: []faults.Entry{crashAt(time.Second), crashAt(2200 * time.Millisecond)}}
		got := mustReplay(t, cfg, plan, cataloging(0)).Plan
		if got.Start != c.wantStart || got.Faults[0].At != c.first || got.Faults[1].At != c.then {
			t.Errorf("%s: got the start at %v and %v, want %v, %v and %v", c.name, got.Start, got.Faults, c.wantStart, c.first, c.then)
		}
	}
}

func TestSetupThatFails(t *testing.T) {
	for want, setup := range map[string]func(*sim.Proc){
		`12 attempts and 2m0.1s, without any fault: put(k,"v"): no reply`: fillCatalog,
		"without any fault: no such table":                                func(p *sim.Proc) { p.Fatal("no such table") },
		"it exists; an earlier attempt failed differently: a typo": func(p *sim.Proc) {
			if p.Incarnation() == 1 {
				p.Fatal("a typo")
			}
			p.Fatal("it exists")
		},
		"1 attempt and 2m0s, without any fault: it is still running": func(p *sim.Proc) { p.Recv() },
	} {
		cfg := Config{Setup: sim.Go(setup), Judge: Linearizable(spec.KV())}
		o := Try(cfg, 1, cataloging(time.Hour))
		contains(t, o.Report(), "The setup never succeeds (setup)", want)
		if len(o.Findings) != 1 || o.World.Incarnation(sim.Client(1)) != 0 {
			t.Errorf("got %v, and c1 booted %d times; want one finding, and no boot", o.Findings, o.World.Incarnation(sim.Client(1)))
		}
		if again := mustReplay(t, cfg, reread(t, o.Plan), cataloging(time.Hour)); again.Hash() != o.Hash() {
			t.Errorf("%s: its plan gives another run", want)
		}
	}
}

func TestSetupMayTakeLong(t *testing.T) {
	o := Try(Config{Setup: sim.Go(func(p *sim.Proc) { p.Sleep(10 * time.Minute) })}, 1, cataloging(0))
	if o.Failed() || o.Plan.Start != sim.Time(10*time.Minute+time.Millisecond) {
		t.Errorf("got %v with the start at %v, want a pass that starts after 10m", o, o.Plan.Start)
	}
}

func TestHandlersWithoutASetupHaveNoNewPhase(t *testing.T) {
	if p := Try(Standard(), 1, cataloging(0)).Plan; p.Start != 0 || p.Semantics != 0 {
		t.Errorf("got the start at %v and semantics %d, want neither", p.Start, p.Semantics)
	}
}

func TestRapidPlansFollowTheSetup(t *testing.T) {
	space, err := setUp().complete().space(cataloging(time.Second))
	if err != nil {
		t.Fatal(err)
	}
	late := 0
	for seed := range 20 {
		plan := plansOf(space, 1).Example(seed)
		for _, e := range plan.Faults {
			if plan.Start < sim.Time(time.Second) || e.At < plan.Start {
				t.Fatalf("got %v in a plan that starts at %v", e, plan.Start)
			}
			late++
		}
	}
	if late == 0 {
		t.Error("no plan has a fault")
	}
}

func TestServersWithoutClientsHaveFaultsAfterASetup(t *testing.T) {
	cfg := Config{Setup: sim.Go(fillCatalog), Script: []faults.Entry{crashAt(5 * time.Second)}}
	o := Try(cfg, 1, func(w *sim.World) { w.AddServer(func() sim.Node { return catalog{} }) })
	if boots := o.World.Incarnation(sim.Server(1)); boots != 2 || o.World.Now() < sim.Time(2*defaultPhase) {
		t.Errorf("the server booted %d times until %v, want twice within two whole phases", boots, o.World.Now())
	}
}
