package simtest

import (
	"errors"
	"math"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/guests"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
)

// A drudgery is a world whose client sends many requests to one server.
type drudgery struct {
	requests int
	pause    time.Duration
	onStep   func(w *sim.World, m sim.Message) // of the server; may be nil
}

type drudgeServer func(m sim.Message)

type drudgeRequest struct{}

func (s drudgeServer) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if s(m); m == (drudgeRequest{}) {
		env.Reply(env.ReplyTo(), true)
	}
}

func (d drudgery) build(w *sim.World) {
	w.AddServer(func() sim.Node {
		return drudgeServer(func(m sim.Message) {
			if d.onStep != nil {
				d.onStep(w, m)
			}
		})
	})
	w.AddClient(sim.Go(func(p *sim.Proc) {
		for range d.requests {
			op := p.Invoke(p.NextOp(), "request")
			if _, ok := sim.Call[bool](p, sim.Server(1), drudgeRequest{}, 50*time.Millisecond); ok {
				op.OK(true)
			} else {
				op.Unknown("no answer")
			}
			p.Sleep(d.pause)
		}
	}))
}

func resultOf(t *testing.T, c resolved, plan faults.Plan, build func(*sim.World)) *run.Result {
	t.Helper()
	r, err := c.result(plan, build, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// The server fails if it restarts during the last tenth of 1,000 requests.
func TestRuleLongWorkloads(t *testing.T) {
	d := drudgery{requests: 1000, pause: 10 * time.Millisecond, onStep: func(w *sim.World, m sim.Message) {
		if _, boots := m.(sim.Boot); boots && w.Invoked() > 900 && w.Invoked() < 1000 {
			panic("a late restart")
		}
	}}
	c := Standard().complete()
	semanticstest.Sides(t, semantics.LongWorkloads, false, true, func(version int) bool {
		for seed := uint64(1); seed <= 40; seed++ {
			r := resultOf(t, c, seedUnder(version, seed), d.build)
			if r.Verdict().Broken() {
				return resultOf(t, c, r.Plan, d.build).Hash == r.Hash
			}
			if r.Unfinished != !semantics.Of(version).Has(semantics.LongWorkloads) || r.WentOn {
				t.Fatalf("semantics %d, seed %d: unfinished clients: %t, extra time: %t", version, seed, r.Unfinished, r.WentOn)
			}
		}
		return false
	})
}

func TestWhichWorkloadsAreLong(t *testing.T) {
	withGuestFor := func(d time.Duration) func(*sim.World) {
		return func(w *sim.World) {
			w.AddServer(guests.Mark(func() sim.Node { return standIn{} }))
			w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(d) }))
		}
	}
	failsLate := func(w *sim.World, _ sim.Message) {
		if w.Invoked() == 100 {
			panic("full")
		}
	}
	for name, c := range map[string]struct {
		build func(*sim.World)
		want  string
	}{
		"short":              {drudgery{requests: 100}.build, ""},
		"many and quick":     {drudgery{requests: 500}.build, "client_work=1.6s"},
		"few and slow":       {drudgery{requests: 10, pause: time.Minute}.build, "client_work=10m10s"},
		"fails on the way":   {drudgery{math.MaxInt, time.Second, failsLate}.build, "client_work=1m40s"},
		"endless":            {drudgery{requests: math.MaxInt, pause: 10 * time.Second}.build, "clients=unfinished"},
		"guests within time": {withGuestFor(40 * time.Second), ""},
		"guests":             {withGuestFor(3 * time.Minute), "client_work=3m0s"},
		"endless guests":     {withGuestFor(time.Hour), "clients=unfinished"},
	} {
		var got string
		for _, p := range Try(Config{Adapt: true}, 1, c.build).Plan.Params {
			if strings.HasPrefix(p.Name, "client") {
				got += p.Name + "=" + p.Value
			}
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

// The phases have 20 seconds, and the client needs a minute. Only then can the test see that work is left open.
func TestRuleClientsGoOn(t *testing.T) {
	d := drudgery{requests: 60, pause: time.Second}
	cfg := Config{AtRest: func(*sim.World) error { return errors.New("work is open") }, RestWithin: time.Second}
	semanticstest.Sides(t, semantics.ClientsGoOn, false, true, func(version int) bool {
		return mustReplay(t, cfg, seedUnder(version, 1), d.build).Failed()
	})
	first := Try(Config{}, 1, d.build)
	if again := mustReplay(t, Config{}, first.Plan, d.build); again.Hash() != first.Hash() || again.Result.Unfinished {
		t.Error("the plan of a run that has gone on has another run")
	}
}

// The timers outlast both phases, which have 20 seconds.
func TestRuleClientsAwaitTimers(t *testing.T) {
	for _, timeout := range []time.Duration{21 * time.Second, 30 * time.Minute} {
		ofClient := func(w *sim.World) {
			w.AddClient(sim.Go(func(p *sim.Proc) {
				p.Sleep(timeout)
				p.Sleep(timeout / 2)
			}))
		}
		ofServer := func(w *sim.World) {
			w.AddServer(func() sim.Node { return &sleeper{timeout: timeout} })
			w.AddClient(sim.Go(func(p *sim.Proc) { sim.Call[bool](p, sim.Server(1), drudgeRequest{}, 2*time.Hour) }))
		}
		for _, build := range []func(*sim.World){ofClient, ofServer} {
			semanticstest.Sides(t, semantics.ClientsAwaitTimers, true, false, func(version int) bool {
				return mustReplay(t, Config{}, seedUnder(version, 1), build).Result.Unfinished
			})
		}
	}
}

// A sleeper answers after its timeout.
type sleeper struct {
	timeout time.Duration
	asker   sim.ReplyTo
}

func (s *sleeper) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m {
	case drudgeRequest{}:
		s.asker = env.ReplyTo()
		env.Arm("awake", s.timeout)
	case "awake":
		env.Reply(s.asker, true)
	}
}

func TestLimitsOfClientsThatGoOn(t *testing.T) {
	endless := drudgery{requests: math.MaxInt, pause: time.Second}
	unserved := func(w *sim.World) {
		w.AddClient(sim.Go(func(p *sim.Proc) {
			for {
				p.Invoke(p.NextOp(), "request").Unknown("no answer")
				p.Sleep(time.Second)
			}
		}))
	}
	for name, c := range map[string]struct {
		cfg   Config
		build func(*sim.World)
		most  time.Duration
	}{
		"a deadline":          {Config{Quiet: 10 * time.Second}, endless.build, 20 * time.Second},
		"no progress":         {Config{}, unserved, 20 * time.Second},
		"endless":             {Config{}, endless.build, 12 * 20 * time.Second},
		"known to be endless": {Config{Adapt: true}, endless.build, 5 * time.Second},
	} {
		if r := Try(c.cfg, 1, c.build).Result; !r.Unfinished || r.End > sim.Time(c.most) {
			t.Errorf("%s: the run ends at %v, with unfinished clients: %t; want them cut off within %v", name, r.End, r.Unfinished, c.most)
		}
	}
}
