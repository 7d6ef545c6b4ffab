package simtest

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/run"
	"distsim/sim"
)

var midnight = time.Unix(0, sim.WallEpoch)

// ticking is a meter on which each reading takes so much wall time and CPU time.
func ticking(wall, cpu time.Duration) hunt.Meter {
	n := time.Duration(-1)
	return func() (time.Time, time.Duration) {
		n++
		return midnight.Add(n * wall), n * cpu
	}
}

// sweepOn drives the hunt of a test whose seeds are each counted as 100ms, on a machine that takes some time for each. It
// returns how many seeds have run. A zero timeout is none.
func sweepOn(cfg Config, o order, wall, cpu, timeout time.Duration) (seeds int, s *hunt.Session) {
	r := &runner{cfg: cfg.complete(), order: o, meter: ticking(wall, cpu)}
	r.order.from, r.order.to = 1, cmp.Or(o.to, uint64(r.cfg.Seeds))
	var deadline time.Time
	if timeout > 0 {
		deadline = midnight.Add(timeout)
	}
	s = hunt.Begin(hunt.Settings{From: 1, To: r.order.to, Batch: 1, Limits: r.limits(deadline)})
	s.Drive(hunt.Frontend{Seeds: func(job hunt.Job) {
		s.Enter(job, hunt.Result{Work: 100_000})
		seeds++
	}})
	return seeds, s
}

func withSeeds(n int) Config {
	cfg := Standard()
	cfg.Seeds = n
	return cfg
}

// The law: a test runs the same seeds on every machine, or does not pass.
func TestTheMachineDecidesNoSeeds(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		cfg   Config
		order order
		seeds int
	}{
		"default":        {Standard(), order{}, 400},
		"explicit 3,000": {withSeeds(standardSeeds), order{}, standardSeeds},
		"Config.Seeds":   {withSeeds(500), order{}, 500},
		"SIM_SEEDS":      {Standard(), order{chosen: true, to: 700}, 700},
		"zero Config":    {Config{}, order{}, defaultSeeds},
	} {
		for _, each := range []time.Duration{20 * ms, 100 * ms, 500 * ms} {
			needed := time.Duration(c.seeds) * each
			for _, timeout := range []time.Duration{0, needed * 12 / 10, needed * 9 / 10, needed / 10, ms} {
				seeds, s := sweepOn(c.cfg, c.order, each, each, timeout)
				fits := timeout == 0 || timeout > needed
				switch verdict := s.End(&hunt.Sweep{Ran: uint64(seeds)}).Verdict(); {
				case fits && (seeds != c.seeds || verdict.Exit() != 0):
					t.Errorf("%s, %v a seed, timeout %v: %d seeds and exit status %d, want a pass of %d", name, each, timeout, seeds, verdict.Exit(), c.seeds)
				case !fits && verdict.Word() != "INCONCLUSIVE":
					t.Errorf("%s, %v a seed, timeout %v: got exit status %d after %d seeds, want INCONCLUSIVE", name, each, timeout, verdict.Exit(), seeds)
				}
			}
		}
	}
}

func TestASlowTestGivesUpEarlyAndNamesSeedsThatFit(t *testing.T) {
	const timeout = 10 * time.Minute
	seeds, s := sweepOn(withSeeds(standardSeeds), order{}, time.Second, time.Second, timeout)
	if !s.TooSlow() || seeds > 15 {
		t.Errorf("too slow: %t after %d seeds of a second, want that after about 10", s.TooSlow(), seeds)
	}
	advised := int(s.Affordable())
	if seeds, s = sweepOn(withSeeds(advised), order{}, time.Second, time.Second, timeout); s.TooSlow() || seeds < 250 {
		t.Errorf("with the advised %d seeds: ran %d, too slow: %t", advised, seeds, s.TooSlow())
	}
}

func TestALimitOfTheUserEndsASweep(t *testing.T) {
	const s = time.Second
	for name, c := range map[string]struct {
		order              order
		wall, cpu, timeout time.Duration
		seeds              int
		why                hunt.Ending
	}{
		"SIM_TIME":                  {order{keepOn: 90 * s}, s, s, 0, 89, hunt.TimeIsUp},
		"SIM_TIME and a timeout":    {order{keepOn: 900 * s}, s, s, 101 * s, 94, hunt.DeadlineNear},
		"SIM_CPU_TIME":              {order{cpuTime: 70 * s}, 4 * s, s, 0, 70, hunt.BudgetSpent},
		"beside other tests":        {order{cpuTime: 70 * s}, s, 4 * s, 0, 70, hunt.BudgetSpent},
		"SIM_CPU_TIME and SIM_TIME": {order{cpuTime: 7 * s, keepOn: 90 * s}, s, s, 0, 7, hunt.BudgetSpent},
	} {
		seeds, session := sweepOn(Standard(), c.order, c.wall, c.cpu, c.timeout)
		if seeds != c.seeds || session.Ending != c.why || session.TooSlow() {
			t.Errorf("%s: ended after %d seeds with reason %d, want a pass after %d with %d", name, seeds, session.Ending, c.seeds, c.why)
		}
	}
}

func TestLongSweepShowsProgress(t *testing.T) {
	r := &runner{site: site{test: "TestX"}, order: order{from: 1}, last: 7}
	r.started.Store(7)
	r.hunt = hunt.Begin(hunt.Settings{Limits: hunt.Limits{Meter: ticking(10*time.Second, 0)}})
	for i, want := range []string{"", "simtest: TestX: no violations in seeds 1-7 so far (20s)\n", ""} {
		if r.hunt.Enough(); r.progress() != want {
			t.Errorf("after batch %d: want the line %q", i+1, want)
		}
	}
}

func TestBudgetChangesNoRun(t *testing.T) {
	hashes := func(cpu time.Duration) (all []uint64) {
		cfg := Standard()
		cfg.Repeat, cfg.AllowNoSuccess, cfg.Check = -1, true, func(w *sim.World) error { all = append(all, w.Hash()); return nil }
		build := mailing(mailer{copies: 1}, time.Second)
		r := newRunner(t, cfg, func(_ testing.TB, w *sim.World) { build(w) })
		r.meter, r.order.cpuTime = ticking(cpu, cpu), 40*time.Second
		r.test(t)
		contains(t, r.seen.stoppedBy, "the budget of 40s")
		return all
	}
	few, more := hashes(10*time.Second), hashes(5*time.Second)
	if len(few) != 4 || len(more) != 8 || [4]uint64(few) != [4]uint64(more[:4]) {
		t.Errorf("got the hashes %x and %x, want 4 and 8 with the same beginning", few, more)
	}
}

// dependent is a server that does one thing at its boot.
type dependent func(*sim.Env)

func (d dependent) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) { d(env) }

// segment has the name of a guest's packet.
type segment struct{}

func (segment) TypeName() string { return "tcp:80" }

func TestPassNamesTheFaultsThatWereOff(t *testing.T) {
	wall, elapsed := func(e *sim.Env) { e.Now() }, func(e *sim.Env) { e.Elapsed() }
	disk := func(e *sim.Env) { e.File("log").Append([]byte("x")); e.File("log").Sync() }
	tcp := func(e *sim.Env) { e.Arm(segment{}, time.Hour) }
	const noProbe = "whether the service recovers; set Config.Probe"
	failing := Standard()
	failing.Faults.Kinds = append(failing.Faults.Kinds, "disk_full")
	for _, c := range []struct {
		cfg  Config
		does dependent
		want string
	}{
		{Standard(), func(*sim.Env) {}, ""},
		{Standard(), wall, "clock offsets, although db reads the wall clock; see Config.WithClockSkew"},
		{Standard(), elapsed, "clock drift, although db measures time; see Config.WithClockSkew"},
		{Standard().WithClockSkew(100, time.Second), wall, ""},
		{Standard(), disk, `disk errors, although db syncs files; add cfg.Faults.Kinds = append(cfg.Faults.Kinds, "sync_fail", "disk_full", "read_error")`},
		{Standard().Without("crash"), disk, "crashes, although db syncs files"},
		{failing, disk, ""},
		{Standard(), tcp, "connections that hang for good, although nodes use TCP; see Config.WithDroppedConnections\n" + noProbe},
		{Standard().WithDroppedConnections(), tcp, noProbe},
	} {
		cfg := c.cfg.complete()
		if _, err := cfg.trial(faults.Plan{}, func(w *sim.World) { w.AddNamedServer("db", func() sim.Node { return c.does }) }, run.Options{}); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(cfg.untested(nil), "\n"); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestAddedFaultsThatCannotApplyAreNamed(t *testing.T) {
	added := Standard().WithDroppedConnections()
	added.Faults.Kinds = append(added.Faults.Kinds, "recreate")
	empty := sim.New(sim.Config{})
	defer empty.Close()
	if got := added.complete().inapplicable(empty); len(got) != 2 {
		t.Errorf("got %q, want a doubt for recreate and one for drop_connection", got)
	}
	if got := Standard().complete().inapplicable(empty); got != nil {
		t.Errorf("by default: got %q", got)
	}
}
