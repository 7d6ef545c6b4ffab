package reduce

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/sim"
)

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

func TestOthersKeepTheAnomaly(t *testing.T) {
	s := Subject{Run: twoAnomalies().Run}
	for i, anomaly := range []string{"lost write", "stale read"} {
		plan := restarted()
		plan.Faults = []faults.Entry{plan.Faults[i]}
		failing, err := s.Run(plan, run.Options{})
		if err != nil {
			t.Fatal(err)
		}
		plans, _ := others(s, failing, "kept", false, 100_000, nil)
		if len(plans) != 3*enoughOthers || len(plans[0].Quotas) != 1 {
			t.Fatalf("%s: got %v, want %d plans, the first with a quota", anomaly, plans, 3*enoughOthers)
		}
		for _, p := range plans {
			r, err := s.Run(p, run.Options{})
			if err != nil || p.Faults == nil || r.OutsideModel != nil || found(r, "kept").Evidence.Anomaly != anomaly {
				t.Errorf("%#v: want a %s with listed faults of the model; error %v", p, anomaly, err)
			}
		}
		if again, _ := others(s, failing, "kept", false, 100_000, nil); !reflect.DeepEqual(again, plans) {
			t.Errorf("%s: a second hunt finds %v, want %v", anomaly, again, plans)
		}
		if none, _ := others(s, failing, "kept", false, 1, nil); none != nil {
			t.Errorf("%s: without a budget: got %v, want none", anomaly, none)
		}
	}
}

// With its overrides, another seed would only repeat the run.
func TestNoVariantKeepsAPinnedSchedule(t *testing.T) {
	for overrides, want := range map[int]bool{1: true, 500: false} {
		plan := faults.Plan{Overrides: make([]faults.Override, overrides)}
		keeps := func(v *variant) bool { return len(v.base.Overrides) > 0 }
		if got := slices.ContainsFunc(variantsOf(Subject{}, plan, shrink.Seen{}), keeps); got != want {
			t.Errorf("a variant keeps %d overrides: got %t, want %t", overrides, got, want)
		}
	}
}
