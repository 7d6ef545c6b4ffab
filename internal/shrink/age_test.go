package shrink_test

import (
	"fmt"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/shrink"
	"distsim/sim"
)

func TestAgeShrinksToWhatTheFailureNeeds(t *testing.T) {
	const second = sim.Time(time.Second)
	aged := faults.Plan{Version: faults.Version, Seed: 1, Params: []faults.Param{{Name: "age", Value: "5m5s"}}, Start: 307 * second,
		Faults: []faults.Entry{{Fault: faults.Pause{Target: faults.On(sim.Server(1))}, At: 308 * second, For: time.Second}}}
	for needs, want := range map[sim.Time]string{0: "[] 2s", 60 * second: "[{age 1m5s}] 1m7s", 300 * second: "[{age 5m5s}] 5m7s"} {
		found, err := shrink.Search(aged, shrink.System{Run: func(p faults.Plan, _ shrink.Ask) (shrink.Seen, bool) {
			fails := p.Start >= needs && len(p.Faults) == 1 && p.Faults[0].At == p.Start+second
			return shrink.Seen{At: p.Start + 3*second, Records: 5000, Took: 500_000, Costly: true}, fails
		}}, shrink.SearchOptions{})
		if got := fmt.Sprint(found.Plan.Params, found.Plan.Start); err != nil || got != want {
			t.Errorf("a failure that needs an uptime of %v shrinks to %s (%v), want %s", needs, got, err, want)
		}
	}
}
