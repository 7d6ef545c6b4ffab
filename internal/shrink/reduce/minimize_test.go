package reduce

import (
	"errors"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/explain/account"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/sim"
)

// minimized returns what Minimize makes of a plan, and its run.
func minimized(t *testing.T, s Subject, plan faults.Plan) (shrink.Found, *run.Result) {
	t.Helper()
	failing, err := s.Run(plan, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	small, err := Minimize(s, failing, "kept", account.CountFaults, Options{Budget: 200_000})
	if err != nil {
		t.Fatal(err)
	}
	r, err := s.Run(small.Plan, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return small, r
}

func TestMinimizeKeepsTheAnomaly(t *testing.T) {
	for i, anomaly := range []string{"lost write", "stale read"} {
		plan := restarted()
		plan.Faults = plan.Faults[i:]
		small, r := minimized(t, Subject{Run: twoAnomalies().Run}, plan)
		if got := r.Findings[0].Evidence.Anomaly; got != anomaly || small.Steps > 10 || small.StepsBefore < 200 {
			t.Errorf("got a %s after %d of %d steps, want a %s after a few", got, small.Steps, small.StepsBefore, anomaly)
		}
	}
}

// A test in another process may have a version that ignores the request.
func TestMinimizeFallsBackOnFewerFaults(t *testing.T) {
	system := twoAnomalies()
	small, _ := minimized(t, Subject{Run: func(plan faults.Plan, o run.Options) (*run.Result, error) {
		o.Shortcuts.Minimize = nil
		return system.Run(plan, o)
	}}, restarted())
	if len(small.Plan.Faults) != 1 {
		t.Errorf("got the faults %v, want one", small.Plan.Faults)
	}
}

// The failure comes while a client has a lock, which it releases in its next operation.
func TestMinimizeEndsNoClientThatHasALock(t *testing.T) {
	for _, checked := range []bool{true, false} {
		system := restarts()
		system.Build = func(s *run.Setup) {
			locked := false
			for range 3 {
				s.World.AddServer(func() sim.Node { return idle{} })
			}
			s.World.AddClient(sim.Go(func(p *sim.Proc) {
				for range 20 {
					p.Invoke(p.NextOp(), "toggle").OK(nil)
					locked = !locked
					p.Sleep(time.Millisecond)
				}
			}))
			unlocked := func() error {
				if locked {
					return errors.New("c1 has the lock")
				}
				return nil
			}
			s.World.AddInvariant(sim.Assert("kept", func(*sim.World, sim.NodeID) error { return unlocked() }))
			if checked {
				s.Check = unlocked
			}
		}
		small, r := minimized(t, Subject{Run: system.Run}, restarted())
		if ended := len(small.Plan.Quotas) > 0; ended == checked || len(r.Findings) != 1 {
			t.Errorf("with a check of the lock: %t; got the quotas %v and %v", checked, small.Plan.Quotas, r.Findings)
		}
	}
}

// The first failure needs five restarts of n1. Another anomaly of the property needs only one of n2.
func TestMinimizeReportsAnotherAnomalyOnlyIfAllowed(t *testing.T) {
	system := restarts()
	system.Build = func(s *run.Setup) {
		var starts [3]int
		for i := range starts {
			s.World.AddServer(func() sim.Node { starts[i]++; return idle{} })
		}
		s.Judge = func() ([]checker.Result, error) {
			r := checker.Result{Property: "kept", Verdict: checker.Violated}
			switch {
			case starts[0] > 5:
				r.Evidence.Anomaly = "lost write"
			case starts[1] > 1:
				r.Evidence.Anomaly = "stale read"
			default:
				r.Verdict = checker.Holds
			}
			r.Detail = r.Evidence.Anomaly + ": after a restart"
			return []checker.Result{r}, nil
		}
	}
	plan := restarted()
	crash := plan.Faults[0]
	plan.Faults = nil
	for range 5 {
		plan.Faults = append(plan.Faults, crash)
		crash.At += sim.Time(100 * time.Millisecond)
	}
	failing, err := system.Run(plan, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for anyAnomaly, want := range map[bool]int{false: 5, true: 1} {
		small, err := Minimize(Subject{Run: system.Run}, failing, "kept", account.CountFaults, Options{Budget: 100_000, AnyAnomaly: anyAnomaly})
		if err != nil || len(small.Plan.Faults) != want || small.Another != anyAnomaly {
			t.Errorf("any anomaly: %t; got %v, another: %t, error: %v; want %d faults", anyAnomaly, small.Plan.Faults, small.Another, err, want)
		}
	}
}

// A pause could pass the time until the token expires, if the workload were cut short first.
func TestMinimizeAddsNoFaultToAFailureThatNeedsNone(t *testing.T) {
	system := restarts()
	system.Model.Kinds = []faults.Kind{"pause"}
	system.Model.ClientKinds = system.Model.Kinds
	system.Build = func(s *run.Setup) {
		expired := false
		s.World.AddServer(func() sim.Node { return idle{} })
		s.World.AddClient(sim.Go(func(p *sim.Proc) {
			for range 60 {
				p.Invoke(p.NextOp(), "use").OK(nil)
				p.Sleep(10 * time.Millisecond)
				expired = p.Elapsed() > 450*time.Millisecond
			}
		}))
		s.World.AddInvariant(sim.Assert("kept", func(*sim.World, sim.NodeID) error {
			if expired {
				return errors.New("the token has expired")
			}
			return nil
		}))
	}
	pause := faults.Entry{Fault: faults.Pause{Target: faults.On(sim.Client(1))}, At: sim.Time(5 * time.Millisecond), For: 500 * time.Millisecond}
	small, _ := minimized(t, Subject{Run: system.Run}, faults.Plan{Version: 1, Scenario: "restarts", Seed: 1, Faults: []faults.Entry{pause}})
	if len(small.Plan.Faults) > 0 {
		t.Errorf("got the faults %v, want none", small.Plan.Faults)
	}
}

// twoAnomalies has one anomaly if n1 restarts, and otherwise another if n2 does. Its client records no operation.
func twoAnomalies() *run.System {
	system := restarts()
	system.Build = func(s *run.Setup) {
		var starts [3]int
		for i := range starts {
			s.World.AddServer(func() sim.Node { starts[i]++; return idle{} })
		}
		s.World.AddClient(sim.Go(func(p *sim.Proc) {
			for range 200 {
				p.NextOp()
				p.Sleep(time.Millisecond)
			}
		}))
		s.Judge = func() ([]checker.Result, error) {
			r := checker.Result{Property: "kept", Verdict: checker.Violated}
			switch {
			case starts[0] > 1:
				r.Evidence.Anomaly = "lost write"
			case starts[1] > 1:
				r.Evidence.Anomaly = "stale read"
			default:
				r.Verdict = checker.Holds
			}
			r.Detail = r.Evidence.Anomaly + ": after a restart"
			return []checker.Result{r}, nil
		}
	}
	return system
}
