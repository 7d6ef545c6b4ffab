package simtest

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/doubt"
	"distsim/internal/plan/down"
	"distsim/internal/run"
	"distsim/sim"
)

func declared(v *sim.View, recovering bool) { v.Recovering(recovering) }

// disklessRuns runs some seeds, checks that their plans replay, and counts them by the most servers without state at once.
func disklessRuns(t *testing.T, cfg Config, build func(*sim.World)) (byMost map[int]int, coverage run.Coverage) {
	t.Helper()
	byMost = map[int]int{}
	test := cfg.complete()
	for seed := range testlevel.Size[uint64](40, 80) {
		most := 0
		first, err := test.result(seedPlan(seed+1), func(w *sim.World) {
			most = 0 // random schedules come before the run that counts
			build(w)
			w.AddInvariant(sim.Observe(func(w *sim.World, _ sim.NodeID) {
				if w.Now() > 0 {
					most = max(most, lacksState(w))
				}
			}))
		}, run.Options{})
		must(t, err)
		again, err := test.result(first.Plan, build, run.Options{})
		must(t, err)
		if len(first.Findings) > 0 || again.Hash != first.Hash || again.OutsideModel != nil {
			t.Fatalf("seed %d finds %v with hash %x; its plan has %x, outside the model: %v", seed+1, first.Findings, first.Hash, again.Hash, again.OutsideModel)
		}
		byMost[most]++
		coverage.Add(first.Coverage)
	}
	return byMost, coverage
}

func withDisklessLive(cfg Config, servers int) Config {
	cfg.Live = &Live{Servers: servers, Bound: 20 * disklessTimeout, Probe: func(p *sim.Proc) { raise(p, 0, 100) }}
	return cfg
}

func TestRecoveringServersCountAsDown(t *testing.T) {
	one := Standard()
	one.Faults.MaxDown = 1
	for _, x := range []struct {
		cfg           Config
		servers, most int
	}{{withDisklessLive(Standard(), 2), 3, 1}, {Standard(), 5, 2}, {one, 5, 1}} {
		byMost, coverage := disklessRuns(t, x.cfg, disklessCluster(x.servers, declared))
		for most := range byMost {
			if most > x.most || byMost[x.most] == 0 {
				t.Fatalf("of %d servers, runs had so many without state: %v; want up to %d", x.servers, byMost, x.most)
			}
		}
		if all := coverage.AllDoubts(run.Suspects); all.Has(doubt.NeverServedAgain) {
			t.Errorf("%d servers: doubts %v, want none about outages", x.servers, all)
		}
	}
}

func TestRunsThatNeverServeAgainAreCounted(t *testing.T) {
	byMost, coverage := disklessRuns(t, Standard(), disklessCluster(3, undeclared))
	if lost, n := byMost[2]+byMost[3], coverage.NeverServedAgain; n == 0 || n < lost/2 || n > lost+coverage.Runs/10 {
		t.Errorf("%d runs are counted, and %d have lost their majority", n, lost)
	}
	text, err := json.Marshal(coverage)
	must(t, err)
	contains(t, string(text), `"never_served_again":`)
	for n, want := range map[int]string{
		0: "simulated",
		9: "outages     9 of 100 runs never served again after a fault\n",
	} {
		s := sightings{Ran: 100, Coverage: run.Coverage{Runs: 100, NeverServedAgain: n}}
		got := s.covered(Standard().complete())
		if !strings.Contains(got, want) || n == 0 && strings.Contains(got, "served") {
			t.Errorf("%d such runs: the summary is\n%swant %q", n, got, want)
		}
	}
}

func TestAServiceMayBeMeantToStop(t *testing.T) {
	cfg := Standard()
	cfg.AllowNoSuccess = true
	byMost, coverage := disklessRuns(t, cfg, disklessCluster(3, undeclared))
	if lost, n := byMost[2]+byMost[3], coverage.NeverServedAgain; lost == 0 || n > 0 {
		t.Errorf("%d runs have lost their majority and %d are counted, want some and none", lost, n)
	}
}

// afterRestart is a plan in which n1 restarts, cannot recover for 200ms, and another fault strikes.
func afterRestart(f faults.Fault, at time.Duration) faults.Plan {
	plan, n1 := seedPlan(1), faults.On(sim.Server(1))
	plan.Faults = []faults.Entry{
		{Fault: faults.Isolate{Target: n1}, At: 1000, For: 200 * time.Millisecond},
		{Fault: faults.Crash{Target: n1}, At: 2000, For: time.Millisecond},
		{Fault: f, At: sim.Time(at), For: time.Millisecond},
	}
	return plan
}

func TestAFaultDuringARecoveryIsOutsideTheModel(t *testing.T) {
	const during, after = 100 * time.Millisecond, 500 * time.Millisecond
	n2 := faults.On(sim.Server(2))
	for name, x := range map[string]struct {
		plan    faults.Plan
		maxDown int
		show    func(*sim.View, bool)
		outside bool
	}{
		"crash":                {afterRestart(faults.Crash{Target: n2}, during), anyNumber, declared, true},
		"later crash":          {afterRestart(faults.Crash{Target: n2}, after), anyNumber, declared, false},
		"the same server":      {afterRestart(faults.Crash{Target: faults.On(sim.Server(1))}, during), 1, declared, false},
		"all may be down":      {afterRestart(faults.Crash{Target: n2}, during), 3, declared, false},
		"an ordinary field":    {afterRestart(faults.Crash{Target: n2}, during), 1, undeclared, false},
		"pause":                {afterRestart(faults.Pause{Target: n2}, during), anyNumber, declared, false},
		"pause, under a limit": {afterRestart(faults.Pause{Target: n2}, during), 1, declared, true},
	} {
		cfg := Standard()
		cfg.Faults.MaxDown = x.maxDown
		o, err := Replay(cfg, x.plan, disklessCluster(3, x.show))
		must(t, err)
		if got := o.Result.OutsideModel; (got != nil) != x.outside || errors.Is(got, down.ErrTooMany) != x.outside {
			t.Errorf("%s: outside the model: %v, want %t", name, got, x.outside)
		}
	}
}

func TestTheLivenessCheckAwaitsRecovery(t *testing.T) {
	stalls := func(show func(*sim.View, bool), victims ...sim.NodeID) (details string) {
		for seed := range uint64(8) {
			plan := seedPlan(seed + 1)
			plan.Faults = []faults.Entry{{Fault: faults.Crash{Target: faults.On(victims...)}, At: 1000}}
			o, err := Replay(withDisklessLive(Standard(), 2), plan, disklessCluster(3, show))
			must(t, err)
			for _, f := range o.Findings {
				details += f.Detail
			}
		}
		return details
	}
	if got := stalls(declared, sim.Server(1)); got != "" {
		t.Errorf("a server that can recover: %s", got)
	}
	contains(t, stalls(undeclared, sim.Server(1)), "no operation completed")
	contains(t, stalls(declared, sim.Server(1), sim.Server(2)), "n1, n2, n3; n1 and n2 had not finished recovering")
}

// twoRestart fails once two servers have restarted, which takes fewer steps if the first need not recover.
func twoRestart(w *sim.World) {
	disklessCluster(3, declared)(w)
	w.AddInvariant(sim.Assert("one-restarts", func(w *sim.World, _ sim.NodeID) error {
		if w.Incarnation(sim.Server(1)) > 1 && w.Incarnation(sim.Server(2)) > 1 {
			return errors.New("n1 and n2 have restarted")
		}
		return nil
	}))
}

func init() {
	systems["two restart"] = system{cfg: Standard(), build: func(_ *testing.T, w *sim.World) { twoRestart(w) }}
}

func TestShrinkingKeepsTheRecovery(t *testing.T) {
	m := newModule(t)
	out := m.fails(t, "two restart", "SIM_SHRINK=300ms", "Shrunk counterexample (")
	_, plan := m.replayed(t, out)
	o, err := Replay(Standard(), plan, twoRestart)
	must(t, err)
	if !o.Failed() || o.Result.OutsideModel != nil || lacksState(o.World) > 1 {
		t.Errorf("the shrunk plan gives %v, outside the model: %v\n%s", o, o.Result.OutsideModel, out)
	}
}

func TestADrawnListThatIgnoresARecoveryIsNoFailure(t *testing.T) {
	for at, fails := range map[time.Duration]bool{100 * time.Millisecond: false, 500 * time.Millisecond: true} {
		plan := afterRestart(faults.Crash{Target: faults.On(sim.Server(2))}, at)
		if f := begunSearch(t, Standard(), twoRestart).run(t, plan); (f != nil) != fails {
			t.Errorf("a second crash at %v: failure %v, want %t", at, f, fails)
		}
	}
}
