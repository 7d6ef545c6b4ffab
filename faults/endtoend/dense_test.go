package faults_test

import (
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/guests"
	"distsim/sim"
	"distsim/sim/simtest"
)

// segment stands in for a packet of TCP.
type segment struct {
	data           string
	source, target uint64
}

var _ guests.Segment = segment{}

func (segment) Title() string                         { return "" }
func (segment) Payload() guests.Payload               { return guests.Payload{} }
func (segment) Opens() bool                           { return false }
func (segment) Closes() bool                          { return false }
func (segment) TypeName() string                      { return "tcp:5432" }
func (s segment) NewData() []byte                     { return []byte(s.data) }
func (s segment) Ends() (source, target uint64)       { return s.source, s.target }
func (segment) Resets() (onward, back guests.Segment) { return nil, nil }
func (segment) Truncated() guests.Segment             { return nil }
func (segment) Acknowledgement() guests.Segment       { return nil }

// poller is a guest without a process. n2 polls n1 every 2ms, and commits every 40ms, each time on a new connection.
// n1 syncs each commit.
type poller struct{ requests uint64 }

func (*poller) Program() guests.Program { return guests.Program{Name: "poller"} }

func (p *poller) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	s, isSegment := m.(segment)
	switch {
	case isSegment && env.ID() == n(1):
		if s.data == "COMMIT" {
			env.File("log").Append([]byte{1})
			env.File("log").Sync()
		}
		env.Send(from, segment{"done", s.target, s.source})
	case !isSegment && env.ID() == n(2):
		request := "SELECT 1"
		if p.requests++; p.requests%20 == 0 {
			request = "COMMIT"
		}
		env.Send(n(1), segment{request, 2*p.requests + 1, 2 * p.requests})
		env.Arm(tick{}, 2*time.Millisecond)
	}
}

// themeOf generates the faults of a seed among pollers, and checks that they replay.
func themeOf(t *testing.T, m faults.Model, seed uint64) []faults.Entry {
	t.Helper()
	world := func() *sim.World {
		w := sim.New(sim.Config{Seed: seed, Net: sim.NetConfig{Latency: sim.Uniform(100*time.Microsecond, 500*time.Microsecond)}})
		t.Cleanup(w.Close)
		for range 2 {
			w.AddServer(guests.Mark(func() sim.Node { return &poller{} }))
		}
		return w
	}
	m.Messages, m.Long = 1000, 800*time.Millisecond
	w, again := world(), world()
	plan := faultPhase(t, m, w).Resolved()
	in := install(t, again, plan...)
	again.RunUntil(1000 * ms)
	if in.HealAll(); again.Hash() != w.Hash() {
		t.Errorf("seed %d gives another run than its plan of %d faults", seed, len(plan))
	}
	return plan
}

func countOf(plan []faults.Entry, is func(faults.Entry) bool) int {
	return len(slices.DeleteFunc(slices.Clone(plan), func(e faults.Entry) bool { return !is(e) }))
}

func ofKind(kinds ...faults.Kind) func(faults.Entry) bool {
	return func(e faults.Entry) bool { return slices.Contains(kinds, e.Fault.Kind()) }
}

func TestAnyTwelveSeedsOfGuestsHaveEveryTheme(t *testing.T) {
	const timeout = 50 * time.Millisecond
	hold := ofKind("hold_connection")
	themes := []struct {
		name  string
		is    func(faults.Entry) bool
		least int // faults in a seed
		seeds int
	}{
		{"short holds", func(e faults.Entry) bool { return hold(e) && e.For < timeout }, 10, 1},
		{"long holds", func(e faults.Entry) bool { return hold(e) && e.For > timeout }, 8, 1},
		{"resets", ofKind("reset_connection"), 5, 1},
		{"pauses and freezes", ofKind("pause", "freeze"), 2, 1},
		{"slow syncs", ofKind("disk_stall"), 4, 1},
		{"a long outage", func(e faults.Entry) bool { return ofKind("crash")(e) && e.For >= 8*timeout }, 1, 1},
		{"restarts", ofKind("crash"), 1, 4},
	}
	for _, first := range []uint64{1, 1000, 1 << 40} {
		seeds := make([]int, len(themes))
		for seed := first; seed < first+12; seed++ {
			plan := themeOf(t, simtest.Standard().Faults, seed)
			for i, theme := range themes {
				if countOf(plan, theme.is) >= theme.least {
					seeds[i]++
				}
			}
			if countOf(plan, ofKind("drop_connection")) > 0 {
				t.Errorf("seed %d drops a connection, which Standard does not allow", seed)
			}
		}
		for i, theme := range themes {
			if seeds[i] < theme.seeds {
				t.Errorf("%d of the twelve seeds from %d have %s, want %d or more", seeds[i], first, theme.name, theme.seeds)
			}
		}
	}
}

// Polls are 19 times as frequent as commits. Theme 10 has so few holds that no chance reaches its limit of one half.
func TestRareCommitsAreHeldMoreOftenThanPolls(t *testing.T) {
	held := map[string]int{}
	for round := range uint64(8) {
		for _, e := range themeOf(t, simtest.Standard().Faults, 12*round+10) {
			if f, ok := e.Fault.(faults.HoldConnection); ok {
				held[f.Contains]++
			}
		}
	}
	if commits, polls := held["COMMIT"], held["SELECT"]; polls == 0 || commits < 2*polls {
		t.Errorf("%d commits and %d polls are held; want some polls, and at least twice as many commits", commits, polls)
	}
}

func TestDroppedConnectionsAreGeneratedOnDemand(t *testing.T) {
	plan := themeOf(t, simtest.Standard().WithDroppedConnections().Faults, 3)
	if countOf(plan, ofKind("drop_connection")) == 0 {
		t.Errorf("the theme of resets drops no connection: %v", plan)
	}
}

func TestGuestsWithoutMessagesHaveNoThemes(t *testing.T) {
	crashes := 0
	for seed := range uint64(24) {
		w := sim.New(sim.Config{Seed: seed})
		w.AddServer(guestIn(w))
		crashes += min(countOf(faultPhase(t, simtest.Standard().Faults, w).Resolved(), ofKind("crash")), 1)
		w.Close()
	}
	if crashes < 12 {
		t.Errorf("%d of 24 seeds crash a guest that sends nothing, want half or more", crashes)
	}
}

type (
	query    struct{}
	response struct{}
)

// querier asks all other servers every 10ms.
type querier struct{}

func (querier) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m.(type) {
	case query:
		env.Send(from, response{})
	case sim.Boot, tick:
		for _, to := range env.Servers() {
			env.Send(to, query{})
		}
		env.Arm(tick{}, 10*time.Millisecond)
	}
}

func TestSomeSeedsOfHandlersHoldManyBroadcasts(t *testing.T) {
	testlevel.Costly(t)
	dense := 0
	for seed := range uint64(100) {
		w := sim.New(sim.Config{Seed: seed, Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 2*time.Millisecond)}})
		for range 3 {
			w.AddServer(func() sim.Node { return querier{} })
		}
		held := map[string]int{}
		for _, e := range faultPhase(t, simtest.Standard().Faults, w).Resolved() {
			if f, ok := e.Fault.(faults.Straggler); ok {
				held[f.Type]++
			}
		}
		if queries := held["faults_test.query"]; queries > 200 && 5*held["faults_test.response"] < queries {
			dense++
		}
		w.Close()
	}
	if dense < 4 || dense > 16 {
		t.Errorf("%d of 100 seeds hold hundreds of broadcasts and few replies, want about 9", dense)
	}
}
