package cli_test

import (
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// colors is the subject of TestEveryHuntHasEverySetting, as Go tests and as a scenario. It is correct unless the file
// bugs has some of these words:
//
//	crimson, indigo  seed 2 or seed 3 fails with that cause, and so do many later ones
//	unsteady         no two runs are alike
//	omission         a server cannot do without heartbeats
//	no-rounds        the fault model has none
//	asserts          a color fails the Go test's own t
//	guest            testdata/colors.sh has the colors
type colors struct {
	bugs string
	t    testing.TB
}

func readColors(t testing.TB) colors {
	bugs, _ := os.ReadFile("bugs") // without the file there are none
	return colors{string(bugs), t}
}

func (c colors) has(bug string) bool { return strings.Contains(c.bugs, bug) }

func (c colors) config() simtest.Config {
	cfg := simtest.Standard()
	cfg.Seeds = 50                                                // with fewer, none is repeated
	cfg.AllowNoSuccess, cfg.Accept = true, []string{"no-checker"} // its bugs are panics
	cfg.Faults.Kinds = []faults.Kind{"partition", "loss"}
	if c.has("no-rounds") {
		cfg.Faults.RoundMode = faults.RoundsOff
	}
	if c.has("guest") {
		return simtest.Config{Seeds: cfg.Seeds, AllowNoSuccess: true, Accept: cfg.Accept}
	}
	return cfg
}

var colorRuns atomic.Int64

func (c colors) build(w *sim.World) {
	w.AddServer(func() sim.Node { return forwarder{} })
	w.AddServer(func() sim.Node { return &follower{fragile: c.has("omission")} })
	if c.has("guest") {
		w.AddClient(guest.Installed("./colors.sh").Node())
		return
	}
	color := []string{"none", "none", "crimson", "indigo"}[w.Seed()%4]
	w.AddClient(sim.Go(func(p *sim.Proc) {
		n := 1
		switch {
		case c.has(color) && c.has("asserts"):
			c.t.Errorf("%s", color)
		case c.has(color):
			panic(color)
		case c.has("unsteady"):
			p.Sleep(time.Duration(colorRuns.Add(1)))
		case c.has("omission"):
			n = 2 * mostUnheard
		}
		asks(n, time.Millisecond)(p)
	}))
}

type heartbeat struct{}

type forwarded struct{ Client sim.ReplyTo }

// forwarder lets the follower answer, and adds a heartbeat that no operation needs.
type forwarder struct{}

func (forwarder) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if _, ok := m.(ask); ok {
		env.Send(sim.Server(2), forwarded{env.ReplyTo()})
		env.Send(sim.Server(2), heartbeat{})
	}
}

// mostUnheard is more heartbeats in a row than random loss takes.
const mostUnheard = 15

type follower struct {
	fragile bool
	unheard int
}

func (f *follower) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case heartbeat:
		f.unheard = 0
	case forwarded:
		env.Reply(m.Client, answer{})
		f.unheard++
	}
	if f.fragile && f.unheard > mostUnheard {
		panic("no heartbeats")
	}
}

func (c colors) scenario() *scenarios.Scenario {
	s := fixture{name: "colors", shows: "the bugs that a file names"}.scenario()
	s.Script, s.Judge = nil, nil
	s.Build = func(b *scenarios.Build) { c.build(b.World) }
	s.Declare = func(scenarios.Values) scenarios.Declaration {
		model := c.config().Faults
		model.Most = time.Second
		return scenarios.Declaration{Model: model, Chaos: 5 * time.Second, Quiet: time.Minute, AllowNoSuccess: true}
	}
	return s
}

func TestColorsRun(t *testing.T) {
	c := readColors(t)
	simtest.Run(t, c.config(), func(_ *testing.T, w *sim.World) { c.build(w) })
}

func TestColorsCheck(t *testing.T) {
	c := readColors(t)
	simtest.Check(t, c.config(), c.build)
}

func TestColorsCheckWith(t *testing.T) {
	c := readColors(t)
	simtest.CheckWith(t, c.config(), rapid.Bool(), func(w *sim.World, _ bool) { c.build(w) })
}

func TestColorsCheckStateMachine(t *testing.T) {
	c := readColors(t)
	m := simtest.StateMachine[int]{Build: c.build, Clients: 1, Perform: func(p *sim.Proc, n int) { asks(n, 0)(p) }}
	simtest.CheckStateMachine(t, c.config(), m, func(t *rapid.T, cluster *simtest.Cluster[int]) {
		cluster.Start(sim.Client(1), rapid.IntRange(1, 2).Draw(t, "asks"))
	})
}

func FuzzColors(f *testing.F) {
	c := readColors(f)
	simtest.Fuzz(f, c.config(), c.build)
}
