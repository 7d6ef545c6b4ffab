package reduce

import (
	"errors"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

type idle struct{}

func (idle) Step(*sim.Env, sim.NodeID, sim.Message) {}

// restarts is three servers of which one at a time may be down. It is violated by two restarts.
func restarts() *run.System {
	return &run.System{
		World: sim.Config{Disk: sim.DiskConfig{Sync: sim.Fixed(time.Millisecond)}},
		Build: func(s *run.Setup) {
			starts := 0
			for range 3 {
				s.World.AddServer(func() sim.Node { starts++; return idle{} })
			}
			s.Check = func() error {
				if starts < 5 {
					return nil
				}
				return errors.New("two servers have started again")
			}
		},
		Model:    faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1, Least: time.Millisecond, Most: time.Second},
		MinChaos: time.Second, Chaos: time.Second,
	}
}

func restarted() faults.Plan {
	crash := func(server int, at time.Duration) faults.Entry {
		return faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(server))}, At: sim.Time(at), For: 50 * time.Millisecond}
	}
	return faults.Plan{Version: 1, Scenario: "restarts", Seed: 1, Faults: []faults.Entry{
		crash(1, 100*time.Millisecond), crash(2, 200*time.Millisecond), crash(3, 300*time.Millisecond)}}
}

// A plan inside the fault model stays there, and violates as it stands. Who does not hear of the model
// gets two crashes at once.
func TestReduceStaysInsideTheModel(t *testing.T) {
	system := restarts()
	failing, err := system.Run(restarted(), run.Options{})
	if err != nil || failing.OutsideModel != nil || Broken(failing, nil) != "check" {
		t.Fatalf("%v, %+v", err, failing)
	}
	for _, deaf := range []bool{false, true} {
		subject := Subject{Run: func(plan faults.Plan, o run.Options) (*run.Result, error) {
			r, err := system.Run(plan, o)
			if deaf && err == nil {
				r.OutsideModel = nil
			}
			return r, err
		}}
		small, err := Reduce(subject, failing, "check", Options{})
		if err != nil {
			t.Fatal(err)
		}
		again, err := system.Run(small.Plan, run.Options{})
		if err != nil || Broken(again, nil) != "check" || len(small.Plan.Faults) != 2 {
			t.Errorf("%v; the small plan violates %q: %+v", err, Broken(again, nil), small.Plan)
		}
		if outside := again.OutsideModel != nil; outside != deaf {
			t.Errorf("deaf: %v: outside the model: %v (%+v)", deaf, again.OutsideModel, small.Plan)
		}
	}
	if _, err := Reduce(Subject{Run: system.Run}, failing, run.HangProperty, Options{}); !errors.Is(err, ErrHangs) {
		t.Errorf("of a run that hangs: %v", err)
	}
}
