package protocoltest_test

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/check/witness"
	"distsim/internal/dev/testlevel"
	"distsim/internal/doubt"
	"distsim/internal/run"
	"distsim/nodes/kv"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

const (
	cacheOffset = 30 * time.Millisecond
	cacheDrift  = 50_000 // ppm, which is 25ms of a lease
)

func cacheOf(server cacheServer) protocoltest.Store {
	return protocoltest.Store{
		Server: func() sim.Node { return new(server) }, Quorum: 2, Timeout: cacheLease, Mix: kv.Mix{Get: 1, Put: 1}, NoLog: true,
		Call: func(p *sim.Proc, to sim.NodeID, id history.ID, op ops.Op) (ops.Result, bool) {
			reply, ok := sim.Call[cacheReply](p, to, cacheRequest{id, op}, cacheLease/2)
			return reply.Result, ok && reply.OK
		},
	}
}

func configOfCache(s protocoltest.Store) simtest.Config {
	cfg := s.Config().Protect(sim.Server(1))
	cfg.Live.Exempt = []sim.NodeID{sim.Server(1)}
	return cfg
}

// firstFailure is the first of some seeds that violates a property, or nil.
func firstFailure(cfg simtest.Config, seeds uint64, build func(*sim.World)) *simtest.Outcome {
	for seed := range seeds {
		if o := simtest.Try(cfg, seed+1, build); o.Failed() {
			return o
		}
	}
	return nil
}

// withOwnClients has clients that know nothing of handovers.
func withOwnClients(s protocoltest.Store) func(*sim.World) {
	return func(w *sim.World) {
		for range 3 {
			w.AddServer(s.Server)
		}
		for range 3 {
			w.AddClient(sim.Go(func(p *sim.Proc) {
				for range 40 {
					id, op := p.NextOp(), s.Mix.Draw(p, 1)
					p.Sleep(p.Duration("think", sim.Uniform(0, cacheLease/2)))
					op = kv.Seen{}.Complete(op, id)
					called := p.Invoke(id, op)
					if result, ok := s.Call(p, sim.Server(2+p.Intn("server", 2)), id, op); ok {
						called.OK(result)
					} else {
						called.Unknown("refused, or no answer in time")
					}
				}
			}))
		}
	}
}

func TestHandoversFindBugsOfClocks(t *testing.T) {
	testlevel.Costly(t)
	offsets := func(c simtest.Config) simtest.Config { return c.WithClockSkew(0, cacheOffset) }
	drift := func(c simtest.Config) simtest.Config { return c.WithClockSkew(cacheDrift, 0) }
	steps := func(c simtest.Config) simtest.Config {
		c.Faults.Kinds, c.Faults.Step = append(c.Faults.Kinds, "clock_step"), cacheOffset
		return c
	}
	for _, c := range []struct {
		name           string
		skew           func(simtest.Config) simtest.Config
		buggy, correct cacheServer
	}{
		{"a margin for only one clock", offsets, cacheServer{margin: cacheOffset}, cacheServer{margin: 2 * cacheOffset}},
		{"no margin for drift", drift, cacheServer{monotonic: true}, cacheServer{monotonic: true, margin: cacheLease / 10}},
		{"a lease by the wall clock", steps, cacheServer{}, cacheServer{monotonic: true}},
	} {
		t.Run(c.name, func(t *testing.T) {
			buggy, correct := cacheOf(c.buggy), cacheOf(c.correct)
			cfg := c.skew(configOfCache(buggy))
			if o := firstFailure(cfg, 50, buggy.Build); o == nil || o.Findings[0].Property != "linearizable" {
				t.Errorf("with the clients of the kit, got %v; want a stale read", o)
			}
			if o := firstFailure(cfg, 200, withOwnClients(buggy)); o == nil || o.Findings[0].Property != "linearizable" {
				t.Errorf("with other clients, got %v; want a stale read", o)
			}
			readsLocally := func(server sim.Node) bool { return server.(*cacheServer).readsLocally() }
			buggy.ReadsLocally, correct.ReadsLocally = readsLocally, readsLocally
			if o := firstFailure(cfg, 50, buggy.Build); o == nil || o.Findings[0].Property != "lease-is-exclusive" {
				t.Errorf("with ReadsLocally, got %v; want two leases", o)
			}
			if o := firstFailure(c.skew(configOfCache(correct)), 50, correct.Build); o != nil {
				t.Errorf("the correct store fails:\n%v", o)
			}
		})
	}
}

func TestHandoversReplayWithinTheirModel(t *testing.T) {
	s := cacheOf(cacheServer{monotonic: true, margin: cacheLease / 10})
	wide := configOfCache(s).WithClockSkew(cacheDrift, cacheOffset)
	narrow := wide
	narrow.Faults.ClockSkew, narrow.Faults.MaxDown, narrow.Faults.Most, narrow.Faults.MinDowntime = false, 1, time.Second, 50*time.Millisecond
	for _, cfg := range []simtest.Config{wide, narrow} {
		for _, build := range []func(*sim.World){s.Build, withOwnClients(s)} {
			test, err := simtest.ForSimctl(cfg, build, advice.GoTest)
			if err != nil {
				t.Fatal(err)
			}
			for seed := range uint64(testlevel.Size(20, 250)) {
				first, err := test.Run(faults.Plan{Version: faults.Version, Seed: seed + 1}, run.Options{})
				if err != nil {
					t.Fatal(err)
				}
				again, err := test.Run(first.Plan, run.Options{})
				if err != nil || again.Hash != first.Hash || again.OutsideModel != nil {
					t.Fatalf("seed %d, with Most %v and %v: the plan gives another run, or leaves the model: %v", seed+1, cfg.Faults.Most, first.Plan.Params, errors.Join(err, again.OutsideModel))
				}
			}
		}
	}
}

// simctl test runs the seeds of a Compose project in this way.
func TestSimctlDoubtsExactClocksToo(t *testing.T) {
	s := cacheOf(cacheServer{})
	test, err := simtest.ForSimctl(configOfCache(s), s.Build, advice.Compose)
	if err != nil {
		t.Fatal(err)
	}
	var doubts doubt.List
	for seed := uint64(1); seed <= 10; seed++ {
		r, err := test.Run(faults.Plan{Version: faults.Version, Seed: seed}, run.Options{Witnesses: witness.New()})
		if err != nil {
			t.Fatal(err)
		}
		doubts.Add(r.Coverage.Doubts...)
	}
	namesTheKey := func(d doubt.Doubt) bool {
		return d.Name == doubt.ExactClocks && strings.Contains(d.Remedy, "x-sim.clock_skew")
	}
	if !slices.ContainsFunc(doubts, namesTheKey) {
		t.Errorf("got the doubts %v", doubts)
	}
}

const clocksVar = "PROTOCOLTEST_CLOCKS"

// TestReportsAboutClocks starts itself for each case, to read the output.
func TestReportsAboutClocks(t *testing.T) {
	type bound struct {
		isStated bool
		offset   time.Duration
	}
	cases := map[string]struct {
		server cacheServer
		bound  bound
		want   string
	}{
		"no bound": {cacheServer{}, bound{}, `(?s)WithClockSkew\(0, 0\).*linearizable is violated under a bound of \S+ for wall clocks.*INCONCLUSIVE`},
		"parallel": {cacheServer{}, bound{}, `(?s)"exact-clocks".*INCONCLUSIVE`},
		"exact":    {cacheServer{}, bound{true, 0}, `(?s): PASS.*lease-is-exclusive, since Store.ReadsLocally is not set`},
		"logged":   {cacheServer{monotonic: true}, bound{}, `(?s): PASS.*clock offsets, although n1 reads the wall clock`},
		"too wide": {cacheServer{}, bound{true, cacheOffset}, `(?s)! +\d+ +\S+ +The wall clock.*✗.*\[clocks: .*ms (behind|ahead)\).*true\s+time.*Tested: the`},
	}
	if c, isChild := cases[os.Getenv(clocksVar)]; isChild {
		s := cacheOf(c.server)
		cfg := configOfCache(s)
		cfg.Seeds, cfg.Parallel = 30, os.Getenv(clocksVar) == "parallel"
		if c.bound.isStated {
			cfg = cfg.WithClockSkew(0, c.bound.offset)
		}
		simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { s.Build(w) })
		return
	}
	testlevel.Costly(t)
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			out := outputOfChild(t, "TestReportsAboutClocks", clocksVar+"="+name, "SIM_SHRINK=2s")
			if !regexp.MustCompile(c.want).MatchString(out) {
				t.Errorf("want a match of %q, got:\n%s", c.want, out)
			}
		})
	}
}
