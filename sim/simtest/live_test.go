package simtest

import (
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// spring answers whoever asks, if it is one of those that do.
type spring struct{ answers bool }

func (s spring) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if _, asked := m.(ops.Op); asked && s.answers {
		env.Reply(env.ReplyTo(), ops.Result{OK: true})
	}
}

// springs is three servers of which the first so many answer.
func springs(answering int) func(w *sim.World) {
	return func(w *sim.World) {
		for i := range 3 {
			w.AddServer(func() sim.Node { return spring{i < answering} })
		}
		w.AddClient(busyFor(100 * time.Millisecond))
	}
}

// askAround goes round until somebody answers.
func askAround(p *sim.Proc) {
	record := p.Invoke(p.NextOp(), ops.Op{Kind: ops.Get, Key: "k"})
	for i := 0; ; i++ {
		if r, ok := sim.Call[ops.Result](p, p.Servers()[i%3], ops.Op{Kind: ops.Get, Key: "k"}, 50*time.Millisecond); ok {
			record.OK(r)
			return
		}
	}
}

// Two of three servers are well, and which two is drawn: a service of all three
// always goes on, one of a single server stalls when it is that one which is not.
func TestLive(t *testing.T) {
	cfg := Config{
		Net:    sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)},
		Faults: faults.Model{Kinds: []faults.Kind{"crash", "isolate"}, MaxDown: 1}, Chaos: time.Second,
		Live: &Live{Servers: 2, Bound: 2 * time.Second, Probe: askAround},
	}
	stalled := 0
	for seed := uint64(1); seed <= 30; seed++ {
		if o := Try(cfg, seed, springs(3)); o.Failed() {
			t.Errorf("all servers answer, and yet: %v", o)
		}
		o := Try(cfg, seed, springs(1))
		if !o.Failed() {
			continue
		}
		stalled++
		f := o.Findings[0]
		if f.Property != "progress" || f.Verdict != checker.Stalled || !strings.Contains(f.String(), "progress (liveness) violated at") {
			t.Errorf("got %v, want a stall", f)
		}
	}
	if stalled < 3 || stalled > 25 {
		t.Errorf("of 30 seeds %d stall, want about a third: those in which n1 is not in the core", stalled)
	}
}

// What cannot be promised is said, not passed over.
func TestLiveIsUndecidedWithoutEnoughServers(t *testing.T) {
	cfg := Config{Live: &Live{Servers: 4, Bound: time.Second, Probe: askAround}}
	o := Try(cfg, 1, springs(3))
	if len(o.Findings) != 1 || o.Findings[0].Verdict != checker.Unknown || !strings.Contains(o.Findings[0].Detail, "only 3 servers") {
		t.Errorf("got %v, want progress inconclusive", o.Findings)
	}
	if err := (Config{Live: &Live{}}).check(); err == nil {
		t.Error("a promise without servers, bound and probe is accepted")
	}
}

// A run that its own code has stopped owes no answer.
func TestLiveOfAStoppedRun(t *testing.T) {
	cfg := Config{Live: &Live{Servers: 2, Bound: time.Second, Probe: askAround}}
	for _, at := range []sim.Time{sim.Time(50 * time.Millisecond), sim.Time(100 * time.Millisecond)} {
		o := Try(cfg, 1, func(w *sim.World) {
			springs(3)(w)
			w.At(at, (*sim.World).Stop)
		})
		if o.Failed() {
			t.Errorf("stopped at %v: %v", at, o)
		}
	}
}

// askMasterAndReplica needs an answer from n1 and from any one of n2 to n4.
func askMasterAndReplica(p *sim.Proc) {
	get := ops.Op{Kind: ops.Get, Key: "k"}
	record := p.Invoke(p.NextOp(), get)
	for i := 0; ; i++ {
		_, master := sim.Call[ops.Result](p, sim.Server(1), get, 100*time.Millisecond)
		r, replica := sim.Call[ops.Result](p, sim.Server(2+i%3), get, 100*time.Millisecond)
		if master && replica {
			record.OK(r)
			return
		}
	}
}

func fourServers(w *sim.World) {
	for range 4 {
		w.AddServer(func() sim.Node { return spring{true} })
	}
}

// The run stalls exactly when n1 is stopped, even if messages take no time, and the report names n1.
func TestLiveStopsServersBeforeTheProbe(t *testing.T) {
	testlevel.Costly(t)
	for _, latency := range []time.Duration{0, time.Millisecond} {
		cfg := Config{Net: sim.NetConfig{Latency: sim.Fixed(latency)}, Live: &Live{Servers: 3, Bound: time.Second, Probe: askMasterAndReplica}}
		stalls := 0
		for seed := uint64(1); seed <= 20; seed++ {
			o := Try(cfg, seed, fourServers)
			stopped := o.Result.Liveness.Stopped
			if len(stopped) != 1 || o.Failed() != (stopped[0] == sim.Server(1)) {
				t.Fatalf("latency %v: %v with %v stopped, want a stall exactly when n1 is", latency, o, stopped)
			}
			if o.Failed() {
				stalls++
				contains(t, o.Findings[0].Detail, "the liveness check had stopped n1")
				contains(t, o.stories[0].Steps[0].Text, "The liveness check begins: n1 ")
				contains(t, explanationOf(t, cfg, o).Steps[0].Text, "The liveness check begins: n1 ")
			}
		}
		if stalls == 0 {
			t.Errorf("latency %v: n1 was never stopped", latency)
		}
	}
}

func explanationOf(t *testing.T, cfg Config, o *Outcome) *counterfactual.Explanation {
	t.Helper()
	r := newRunner(t, cfg, func(_ testing.TB, w *sim.World) { fourServers(w) })
	subject := reduce.Subject{Run: func(p faults.Plan, opt run.Options) (*run.Result, error) { return r.candidate(t, p, opt) }}
	why, err := counterfactual.Explain(subject, o.record, faults.ProgressProperty, counterfactual.Options{Budget: 1000})
	if err != nil {
		t.Fatal(err)
	}
	return why
}

func TestLiveExemptsServers(t *testing.T) {
	cfg := Config{Live: &Live{Servers: 2, Exempt: []sim.NodeID{sim.Server(1)}, Bound: time.Second, Probe: askMasterAndReplica}}
	var seen sightings
	for seed := uint64(1); seed <= 20; seed++ {
		o := Try(cfg, seed, fourServers)
		if o.Failed() || len(o.Result.Liveness.Stopped) != 2 {
			t.Fatalf("%v with %v stopped, want a pass with two replicas stopped", o, o.Result.Liveness.Stopped)
		}
		seen.enter(o)
	}
	contains(t, seen.covered(resolved{}), "stopped by the liveness check: n2 in ", ", n3 in ", ", n4 in ")
}

func TestLiveRejectsBadExemptions(t *testing.T) {
	for want, exempt := range map[string][]sim.NodeID{
		"lists 3 servers, but Servers is 2": {sim.Server(1), sim.Server(2), sim.Server(3)},
		"lists n1 twice":                    {sim.Server(1), sim.Server(1)},
		"lists c1, which is not a server":   {sim.Client(1)},
		"lists n5, but the test has 4":      {sim.Server(5)},
	} {
		cfg := Config{Live: &Live{Servers: 2, Exempt: exempt, Bound: time.Second, Probe: askAround}}
		if _, err := Replay(cfg, faults.Plan{Version: faults.Version, Seed: 1}, fourServers); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Exempt %v: got %v, want an error with %q", exempt, err, want)
		}
	}
}
