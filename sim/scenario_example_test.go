package sim_test

import (
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/simtest"
)

// registerScenario is the register defined once, for go test and simctl, with parameters.
func registerScenario() *scenarios.Scenario {
	return &scenarios.Scenario{
		Name:  "register",
		Shows: "a register that may acknowledge a write before it is on disk",
		Params: []scenarios.Param{
			{Name: "hasty", Kind: scenarios.Bool, Default: "false", Help: "acknowledge a write before it is saved"},
			{Name: "clients", Default: "2", Min: 1, Max: 9, Help: "clients that read and write"},
		},
		Declare: func(v scenarios.Values) scenarios.Declaration {
			d := scenarios.Declaration{Model: config.Faults, Chaos: config.Chaos, Quiet: time.Second}
			if v.Bool("hasty") {
				d.Properties = []scenarios.Declared{{Property: "linearizable", Promise: scenarios.SometimesFails}}
			}
			return d
		},
		Config: func(scenarios.Values) sim.Config { return sim.Config{Net: config.Net, Disk: config.Disk} },
		Build: func(b *scenarios.Build) {
			onWrite := careful
			if b.Values.Bool("hasty") {
				onWrite = hasty
			}
			b.World.AddServer(func() sim.Node { return &register{onWrite: onWrite} })
			for range b.Values.Int("clients") {
				b.World.AddClient(sim.Go(client))
			}
		},
		Judge: func(_ scenarios.Values, w *sim.World) ([]checker.Result, error) {
			return checker.Linearizable(w.History(), spec.Register[byte](0), checker.DefaultBudget)
		},
	}
}

func TestRegisterScenario(t *testing.T) {
	simtest.Run(t, simtest.Config{System: registerScenario()}, nil)
}

func TestHastyRegisterScenario(t *testing.T) {
	hasty := []faults.Param{{Name: "hasty", Value: "true"}}
	simtest.Run(t, simtest.Config{System: registerScenario(), Params: hasty, Seeds: 50}, nil)
}
