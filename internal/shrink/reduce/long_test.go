package reduce

import (
	"bytes"
	"errors"
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/explain/account"
	"distsim/internal/run"
	"distsim/sim"
)

type (
	batchDue struct{}
	item     struct{}
)

// journal sends itself a batch of items now and then, and appends each to a file. A crash in the middle of a batch
// may leave a hole there, which it notes when it restarts.
type journal struct{ holes *int }

func (j journal) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	f := env.File("journal")
	switch m.(type) {
	case sim.Boot:
		if f.Exists() && bytes.Contains(f.Bytes(), []byte{0}) {
			*j.holes++
		}
		f.Append([]byte{1})
		f.Sync()
		env.SyncDir()
		env.Arm(batchDue{}, env.Duration("pause", sim.Uniform(50*time.Millisecond, 150*time.Millisecond)))
	case batchDue:
		for range 8 {
			env.Send(env.ID(), item{})
		}
		env.Arm(batchDue{}, env.Duration("pause", sim.Uniform(50*time.Millisecond, 150*time.Millisecond)))
	case item:
		f.Append([]byte{1})
		f.Sync()
	}
}

// journals fails once each of three servers has restarted twice with a hole.
func journals() *run.System {
	return &run.System{
		World: sim.Config{Disk: sim.DiskConfig{Sync: sim.Fixed(time.Millisecond)}},
		Build: func(s *run.Setup) {
			holes := make([]int, 3)
			for i := range holes {
				s.World.AddServer(func() sim.Node { return journal{&holes[i]} })
			}
			s.World.AddInvariant(sim.Assert("whole", func(*sim.World, sim.NodeID) error {
				if slices.Min(holes) < 2 {
					return nil
				}
				return errors.New("every journal has a hole")
			}))
		},
		Model: faults.Model{Kinds: []faults.Kind{"crash", "pause", "isolate"}, MaxDown: 3, Scenes: true, Most: time.Second,
			CrashModels: []sim.CrashModel{sim.LoseAll, sim.KeepPrefix, sim.KeepAll, sim.KeepSubset}},
		MinChaos: 100 * time.Second, Chaos: 100 * time.Second,
	}
}

// The causes of this failure lie far apart, and every fault before one decides whether it takes effect. The control
// has too small a budget, and must say so.
func TestSweepShrinksALongRun(t *testing.T) {
	sweep.Only(t)
	system := journals()
	for seed := uint64(1); seed <= 100; seed++ {
		failing, err := system.Run(faults.Plan{Version: 1, Scenario: "journals", Seed: seed}, run.Options{Property: "whole"})
		if err != nil {
			t.Fatal(err)
		}
		if Broken(failing, nil) == "" || failing.Trace.Len < 50_000 || len(failing.Plan.Faults) < 200 {
			continue
		}
		subject := Subject{Run: func(p faults.Plan, o run.Options) (*run.Result, error) {
			o.Property = "whole"
			return system.Run(p, o)
		}}
		small, err := Minimize(subject, failing, "whole", account.CountFaults, Options{Budget: 3_000_000})
		t.Logf("seed %d: %v to %v", seed, small.Before, small.Size())
		if err != nil || len(small.Plan.Faults) > 10 || small.CutShort {
			t.Errorf("seed %d: %v are shrunk to %v; cut short: %v; %v", seed, small.Before, small.Size(), small.CutShort, err)
		}
		if again, err := system.Run(small.Plan, run.Options{}); err != nil || Broken(again, nil) != "whole" || again.OutsideModel != nil {
			t.Errorf("the shrunk plan does not fail within the model: %v, %+v", err, small.Plan)
		}
		poor, err := Minimize(subject, failing, "whole", account.CountFaults, Options{Budget: 1000})
		if err != nil || len(poor.Plan.Faults) <= 10 || !poor.CutShort || poor.Stopped {
			t.Errorf("the control: %v, cut short: %v, stopped: %v; %v", poor.Size(), poor.CutShort, poor.Stopped, err)
		}
		return
	}
	t.Fatal("no seed has a long run that fails")
}
