package availability

import (
	"os"
	"os/exec"
	"regexp"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/buildtest"
	"distsim/internal/dev/testlevel"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/simtest"
)

func TestScenario(t *testing.T) {
	s := &scenarios.Scenario{
		Name: "latency", Params: []scenarios.Param{{Name: "ms", Default: "1", Min: 1, Max: 9}},
		Declare: func(scenarios.Values) scenarios.Declaration {
			return scenarios.Declaration{Model: faults.Model{}, Chaos: 9 * time.Second, Quiet: time.Second}
		},
		Config: func(v scenarios.Values) sim.Config {
			return sim.Config{Net: sim.NetConfig{Latency: sim.Fixed(time.Duration(v.Int("ms")) * ms)}}
		},
		Build: func(b *scenarios.Build) {
			cluster(b.World, 3, time.Second)
			b.Measure("first answer", func() (time.Duration, bool) { return b.World.History()[0].ReturnedAt, true })
		},
		Vary: &scenarios.Vary{Param: "ms", Values: []string{"1", "5"}, Seeds: 2, Measures: []string{"first answer"}},
	}
	simtest.Run(t, simtest.Config{System: s, Seeds: 2}, nil)
}

func TestExperimentsPrintTheirTables(t *testing.T) {
	testlevel.Costly(t)
	simctl, err := buildtest.Simctl("../../../..", t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for name, table := range map[string]string{
		"TestFailover": `timeout +runs +outage p50 .*\n *50ms +100 +6\d.*PASS\n *100ms +100 +11\d.*\n *400ms +100 +41\d(?s:.*)400ms +p50 #+ 41`,
		"TestScenario": `ms +runs +never +p50 .*\n *1 +2 +0 +4ms .*PASS\n *5 +2 +0 +20ms (?s:.*)5 +p50 #+ 20ms`,
	} {
		for _, command := range [][]string{{os.Args[0], "-test.v", "-test.run=^" + name + "$"}, {simctl, "run", "--test", "." + name}} {
			out, err := exec.CommandContext(t.Context(), command[0], command[1:]...).CombinedOutput()
			if err != nil || !regexp.MustCompile(table).Match(out) {
				t.Errorf("%v: got %v, and no table in\n%s", command, err, out[max(len(out)-2000, 0):])
			}
		}
	}
}
