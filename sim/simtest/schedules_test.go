package simtest

import (
	"os"
	"testing"

	"distsim/checker"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/testdata/protocols/paxos"
)

func init() {
	// Its checker asserts on the histories of schedules, which end early. With $ALWAYS it does so on those of their plans too.
	properties["asserting in schedules"] = func(t *testing.T) {
		fail := map[string]func(string, ...any){"error": t.Errorf, "fatal": t.Fatalf}[os.Getenv("HOW")]
		var world *sim.World
		cfg := Standard()
		cfg.Judge = func([]history.Op) ([]checker.Result, error) {
			latency := world.Net().Latency
			if latency.Min() == latency.Max() && (!world.ClientsDone() || os.Getenv("ALWAYS") != "") {
				fail("the checker objects")
			}
			return nil, nil
		}
		Check(t, cfg, func(w *sim.World) {
			world = w
			paxos.Cluster(paxos.Correct)(w)
		})
	}
}

func TestAnAssertionInAScheduleCountsOnceConfirmed(t *testing.T) {
	const name = "asserting in schedules"
	for _, how := range []string{"HOW=error ", "HOW=fatal "} {
		m := newModule(t)
		m.fails(t, name, how+"SIM_SEEDS=1-10", "the checker objects", "but not in a whole run")
		file, _ := m.replayed(t, m.fails(t, name, how+"ALWAYS=1 SIM_SEEDS=1-10", "test violated"))
		m.fails(t, name, how+"ALWAYS=1 SIM_PLAN="+file, "the checker objects", "exact replay")
	}
}
