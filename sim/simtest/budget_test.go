package simtest

import (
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

func TestBudgetEndsASweep(t *testing.T) {
	const s = time.Second
	seeds := func(n int) Config { c := Standard(); c.Seeds = n; return c }
	for name, c := range map[string]struct {
		cfg                Config
		order              order
		wall, cpu, timeout time.Duration
		batches            int
		why                hunt.Ending
	}{
		"default":                   {Standard(), order{}, s, s, 0, 40, hunt.BudgetSpent},
		"on a busy machine":         {Standard(), order{}, 4 * s, s, 0, 40, hunt.BudgetSpent},
		"beside other tests":        {Standard(), order{}, s, 4 * s, 0, 40, hunt.BudgetSpent},
		"halfway to the timeout":    {Standard(), order{}, s, s, 21 * s, 9, hunt.DeadlineNear},
		"Config.Seeds":              {seeds(5000), order{}, s, s, 0, 1000, hunt.GoesOn},
		"SIM_SEEDS":                 {Standard(), order{chosen: true}, s, s, 0, 1000, hunt.GoesOn},
		"SIM_SEEDS and a timeout":   {Standard(), order{chosen: true}, s, s, 101 * s, 94, hunt.DeadlineNear},
		"SIM_TIME":                  {Standard(), order{keepOn: 90 * s}, s, s, 0, 89, hunt.TimeIsUp},
		"SIM_CPU_TIME":              {Standard(), order{cpuTime: 70 * s}, 4 * s, s, 0, 70, hunt.BudgetSpent},
		"SIM_CPU_TIME and SIM_TIME": {Config{}, order{cpuTime: 7 * s, keepOn: 90 * s}, s, s, 0, 7, hunt.BudgetSpent},
		"a model of the test's own": {Config{Seeds: standardSeeds}, order{}, s, s, 0, 1000, hunt.GoesOn},
	} {
		r := &runner{cfg: c.cfg.complete(), order: c.order, meter: ticking(c.wall, c.cpu)}
		var deadline time.Time
		if c.timeout > 0 {
			deadline = midnight.Add(c.timeout)
		}
		s, batches := hunt.Begin(hunt.Settings{From: 1, To: 1000, Batch: 1, Limits: r.limits(deadline)}), 0
		for range s.Jobs() {
			batches++
		}
		why := s.Ending
		if batches != c.batches || why != c.why {
			t.Errorf("%s: ended after %d batches with reason %d, want %d and %d", name, batches, why, c.batches, c.why)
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
		r.meter = ticking(cpu, cpu)
		r.test(t)
		contains(t, r.seen.StoppedBy, "the default budget of 40s")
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
