package reduce

import (
	"errors"
	"strconv"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

// margins is a system with one parameter. Below a margin of 4 it promises nothing, and fails without a fault.
// From 4 on it has a bug, which takes a restart.
type margins struct {
	honest bool // it declares that
}

func margin(params []faults.Param) int {
	n, _ := strconv.Atoi(params[0].Value)
	return n
}

func withMargin(n int) []faults.Param {
	return []faults.Param{{Name: "margin", Value: strconv.Itoa(n)}}
}

func (margins) Worlds([]faults.Param) [][]faults.Param { return [][]faults.Param{withMargin(1)} }

func (margins) Smaller(params []faults.Param) [][]faults.Param {
	return [][]faults.Param{withMargin(margin(params) / 2)}
}

func (m margins) run(plan faults.Plan, o run.Options) (*run.Result, error) {
	n, system := margin(plan.Params), restarts()
	system.Build = func(s *run.Setup) {
		for range 3 {
			s.World.AddServer(func() sim.Node { return idle{} })
		}
		for range 10 * n { // a smaller margin makes a shorter run
			s.World.AddServer(func() sim.Node { return idle{} })
		}
		s.Check = func() error {
			if n < 4 || s.World.Incarnation(sim.Server(1)) > 1 {
				return errors.New("the margin did not suffice")
			}
			return nil
		}
	}
	if n < 4 && m.honest {
		system.Declared = []run.Declared{{Property: "check", Promise: run.Unspecified}}
	}
	return system.Run(plan, o)
}

// Parameters shrink as far as the property must hold. The control does not say where that ends.
func TestReduceKeepsTheGuarantee(t *testing.T) {
	for m, want := range map[margins][2]int{{honest: true}: {4, 1}, {}: {0, 0}} {
		plan := restarted()
		plan.Params = withMargin(64)
		failing, err := m.run(plan, run.Options{})
		if err != nil {
			t.Fatal(err)
		}
		small, err := Reduce(Subject{Run: m.run, Sizes: m}, failing, "check", Options{Budget: 200_000})
		if got := [2]int{margin(small.Plan.Params), len(small.Plan.Faults)}; err != nil || got != want {
			t.Errorf("%+v: the margin and the number of faults are %v, want %v; %v", m, got, want, err)
		}
	}
}

// No model says that other faults than those of such a plan are fair, so they can only be dropped.
func TestReduceOnlyDropsFaultsOutsideTheModel(t *testing.T) {
	system := restarts()
	system.Model = faults.Model{}
	failing, err := system.Run(restarted(), run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	small, err := Reduce(Subject{Run: system.Run}, failing, "check", Options{})
	if err != nil || len(small.Plan.Faults) != 2 {
		t.Fatalf("%v: %+v", err, small.Plan)
	}
	for _, e := range small.Plan.Faults {
		if n := e.Fault.(faults.Crash).Target.Nodes[0].Ordinal(); e.For != 50*time.Millisecond || e.At != sim.Time(n)*sim.Time(100*time.Millisecond) {
			t.Errorf("the plan had no %v", e)
		}
	}
}
