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
	semanticstest.Sides(t, semantics.MessageStorms, "standstill", "message-storm", func(version int) string {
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
