package simtest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
	"distsim/sim"
)

type (
	handOff   struct{ Job string }
	handedOff struct{}
	stillHere struct{}
	resendDue struct{}
)

// courier, as n1, repeats a job until n2 acknowledges it, beside a heartbeat. Both keep nothing on disk.
type courier struct {
	once        bool // n2 acknowledges only the first copy
	open, taken bool
}

func (c *courier) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m.(type) {
	case sim.Boot:
		c.open = env.ID() == sim.Server(1)
		env.Arm(resendDue{}, 50*time.Millisecond)
	case resendDue:
		env.Arm(resendDue{}, 50*time.Millisecond)
		env.Send(sim.Server(3-env.ID().Ordinal()), stillHere{})
		if c.open {
			env.Send(sim.Server(2), handOff{"job1"})
		}
	case handOff:
		if !c.once || !c.taken {
			env.Send(from, handedOff{})
		}
		c.taken = true
	case handedOff:
		c.open = false
	}
}

func couriers(once, stated bool, busy time.Duration) system {
	cfg := Standard()
	cfg.Seeds = 240 // one in four is watched, and about one in seven loses the first acknowledgement
	if stated {
		cfg.Seeds = 60
		cfg.AtRest = func(w *sim.World) error {
			if c, up := w.Node(sim.Server(1)).(*courier); up && c.open {
				return fmt.Errorf("n1 still has job1")
			}
			return nil
		}
	}
	return system{cfg: cfg, build: func(_ *testing.T, w *sim.World) {
		for range 2 {
			w.AddServer(func() sim.Node { return &courier{once: once} })
		}
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(busy) }))
	}}
}

func init() {
	systems["resting"] = couriers(false, false, time.Second)
	systems["resting, stated"] = couriers(false, true, time.Second)
	systems["restless"] = couriers(true, false, time.Second)
	systems["restless, stated"] = couriers(true, true, time.Second)
	systems["restless, with a busy client"] = couriers(true, true, time.Hour)
	systems["broken after its clients"] = brokenLate()
}

// brokenLate violates a property at the first step that is 10 ms after its client's end.
func brokenLate() system {
	s := couriers(false, false, time.Second)
	s.cfg.Seeds = 60
	return system{cfg: s.cfg, build: func(t *testing.T, w *sim.World) {
		s.build(t, w)
		done := sim.Never
		w.AddInvariant(sim.Observe(func(w *sim.World, _ sim.NodeID) {
			if w.ClientsDone() && done == sim.Never {
				done = w.Now() + sim.Time(10*time.Millisecond)
			} else if w.Now() > done && len(w.Violations()) == 0 {
				w.Report(sim.Violation{Property: "late", Detail: "the clients were done"})
			}
		}))
	}}
}

func TestViolationAfterTheClientsFailsItsSeedAndItsPlan(t *testing.T) {
	m := newModule(t)
	m.fails(t, "broken after its clients", "", "late violated", "seed 1")
	for _, plan := range m.plans(t) {
		m.fails(t, "broken after its clients", "SIM_PLAN=testdata/sim/TestInChild/"+plan, "late violated")
	}
	if len(m.plans(t)) == 0 {
		t.Error("no plan was saved")
	}
}

func TestAtRest(t *testing.T) {
	testlevel.Costly(t)
	m := newModule(t)
	m.fails(t, "restless, stated", "", "comes-to-rest", "n1 still has job1; n1 keeps sending simtest.handOff to n2")
	m.passes(t, "resting, stated", "", "checked     comes-to-rest")
	m.fails(t, "restless, with a busy client", "", "comes-to-rest was never checked, since the clients had not finished", "INCONCLUSIVE")
}

func TestStandardNotesARepeatedMessage(t *testing.T) {
	m := newModule(t)
	noted := m.passes(t, "restless", "", "simtest.handOff was repeated unchanged to the end: ", "n1 keeps sending simtest.handOff to n2", "Config.AtRest")
	if silent := m.passes(t, "resting", ""); strings.Contains(noted, "stillHere") || strings.Contains(silent, "note  ") {
		t.Errorf("got a note on heartbeats:\n%s%s", noted, silent)
	}
}

func TestRestWithinNeedsAtRest(t *testing.T) {
	for _, cfg := range []Config{{RestWithin: time.Second}, {RestWithin: -1, AtRest: ClientsDone}} {
		if err := cfg.check(); err == nil || !strings.Contains(err.Error(), "Config.RestWithin") {
			t.Errorf("RestWithin %v: got %v, want an error that names it", cfg.RestWithin, err)
		}
	}
}
