package run_test

import (
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/dev/testlevel"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
)

type news struct{ Hops int }

// spreader passes each message on to all other servers, until it has no hops left. n1 starts some.
type spreader struct{ items, hops int }

func (g spreader) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	spread := func(r news) {
		for id := sim.Server(1); id <= sim.Server(9) && r.Hops > 0; id++ {
			if id != env.ID() {
				env.Send(id, news{r.Hops - 1})
			}
		}
	}
	if r, ok := m.(news); ok {
		spread(r)
	} else if env.ID() == sim.Server(1) {
		for range g.items {
			spread(news{g.hops})
		}
	}
}

func spreading(g spreader, latency sim.Dist) *run.System {
	return &run.System{
		World: sim.Config{Net: sim.NetConfig{Latency: latency}}, Chaos: time.Second,
		Build: func(s *run.Setup) {
			for range 9 {
				s.World.AddServer(func() sim.Node { return g })
			}
		},
	}
}

func planOf(version int) faults.Plan {
	p := plan()
	p.Semantics = version
	return p
}

func TestMessageStormIsReportedAtItsBeginning(t *testing.T) {
	testlevel.Costly(t)
	s := spreading(spreader{items: 1, hops: 100}, sim.Fixed(ms))
	plain, recorded := mustRun(t, s, planOf(semantics.Current), run.Options{}), mustRun(t, s, planOf(semantics.Current), run.Options{Records: true})
	f := recorded.Headline()
	if f == nil || f.Property != "message-storm" || !strings.Contains(f.Detail, "gets news from n") || !strings.Contains(f.Detail, "sends 8 messages (news)") {
		t.Fatalf("got %v, want a storm with its step", recorded.Findings)
	}
	if plain.Hash != recorded.Hash || recorded.Trace.Len > 200_000 {
		t.Errorf("the run with records has %d and the hash %x; want few, and the hash %x", recorded.Trace.Len, recorded.Hash, plain.Hash)
	}
	if again := mustRun(t, s, recorded.Plan, run.Options{}); again.Hash != recorded.Hash {
		t.Errorf("the saved plan gives another run: %v", again.Findings)
	}
	semanticstest.Always(t, "message-storm", func(version int) string {
		return mustRun(t, s, planOf(version), run.Options{}).Headline().Property
	})
}

func TestBurstsThatEndAreNoStorm(t *testing.T) {
	testlevel.Costly(t)
	for _, c := range []struct {
		name     string
		spreader spreader
		records  bool
		events   uint64
	}{
		{"a million messages from one broadcast each", spreader{items: 18_000, hops: 2}, false, 18_000 * 64},
		{"growth that looks like the beginning of a storm", spreader{items: 3, hops: 5}, true, 3 << 15},
	} {
		r := mustRun(t, spreading(c.spreader, sim.Uniform(10*ms, 11*ms)), planOf(semantics.Current), run.Options{Records: c.records})
		if len(r.Findings) > 0 || r.Events < c.events {
			t.Errorf("%s: got %v after %d events, want no finding after %d", c.name, r.Findings, r.Events, c.events)
		}
	}
}

type (
	offer   struct{}
	refusal struct{}
)

// offering has n1 make an offer every 20 ms, so many times. n2 refuses each, and n1 repeats it at once until the given time.
func offering(offers int, until time.Duration) *run.System {
	server := func() sim.Node {
		made := 0
		return stepFunc(func(env *sim.Env, m sim.Message) {
			switch m.(type) {
			case sim.Boot, tell:
				if env.ID() == sim.Server(1) && made < offers {
					made++
					env.Send(sim.Server(2), offer{})
					env.Arm(tell{}, 20*ms)
				}
			case offer:
				env.Send(sim.Server(1), refusal{})
			case refusal:
				if env.Elapsed() < until {
					env.Send(sim.Server(2), offer{})
				}
			}
		})
	}
	return &run.System{
		World: sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(ms, 2*ms)}}, MinChaos: 6 * time.Second, Chaos: 6 * time.Second,
		Build: func(s *run.Setup) {
			s.World.AddServer(server)
			s.World.AddServer(server)
		},
	}
}

func TestEndlessExchangesThatPileUpAreAStorm(t *testing.T) {
	s := offering(1000, time.Hour)
	r := mustRun(t, s, planOf(semantics.Current), run.Options{})
	if f := r.Headline(); f == nil || f.Property != "message-storm" || !strings.Contains(f.Detail, "n1 and n2 keep sending each other offer and refusal") {
		t.Fatalf("got %v, want a storm with its nodes and types", r.Findings)
	}
	if again := mustRun(t, s, r.Plan, run.Options{}); again.Hash != r.Hash {
		t.Errorf("the saved plan gives another run: %v", again.Findings)
	}
	semanticstest.Always(t, true, func(version int) bool {
		return mustRun(t, s, planOf(version), run.Options{}).Headline() != nil
	})
}

// backlogged has a client that keeps n1 busy. n1 copies each request to n2, which is paused.
func backlogged() *run.System {
	s := offering(0, 0)
	s.Build = func(s *run.Setup) {
		s.World.AddServer(sim.Go(func(p *sim.Proc) {
			for {
				p.Reply(p.Recv().ReplyTo, refusal{})
				p.Send(sim.Server(2), offer{})
			}
		}))
		paused := s.World.AddServer(sim.Go(func(*sim.Proc) {}))
		s.World.At(sim.Time(ms), func(w *sim.World) { w.Pause(paused) })
		s.World.AddClient(sim.Go(func(p *sim.Proc) {
			for range 20_000 {
				sim.Call[refusal](p, sim.Server(1), offer{}, time.Second)
			}
		}))
	}
	s.Chaos = 2 * time.Minute
	return s
}

func TestExchangesThatDoNotPileUpAreNoStorm(t *testing.T) {
	for name, s := range map[string]*run.System{
		"a backlog at a paused node": backlogged(),
		"50 endless exchanges":       offering(50, time.Hour),
		"exchanges that end in time": offering(1000, time.Second),
	} {
		if r := mustRun(t, s, planOf(semantics.Current), run.Options{}); len(r.Findings) > 0 || r.Events < 10_000 {
			t.Errorf("%s: got %v after %d events, want no finding after many", name, r.Findings, r.Events)
		}
	}
}
