package shrink

import (
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// brittle is a costly system whose seed has 40 scenes of one fault each. It fails if scene 40 follows scene 39,
// but only with the very faults that the scenes planner made: it survives no change of a listed plan.
type brittle struct{ generated map[string]bool }

func (b brittle) run(p faults.Plan, ask Ask) (Seen, bool) {
	if p.Faults == nil {
		scenes := make([]int, 40)
		for i := range scenes {
			scenes[i] = i + 1
		}
		if ask.Excerpt != nil {
			scenes = ask.Excerpt.Scenes
		}
		for i, n := range scenes {
			p.Faults = append(p.Faults, faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(i), For: time.Duration(n)})
		}
		i := slices.Index(scenes, 39)
		b.generated[fingerprint(p)] = i >= 0 && slices.Index(scenes, 40) == i+1
	}
	records := uint64(100 * len(p.Faults))
	return Seen{At: sim.Time(time.Second), Records: records, Took: records, Costly: true, Faults: p.Faults, Scenes: len(p.Faults)}, b.generated[fingerprint(p)]
}

func TestSearchPlaysExcerptsOfScenes(t *testing.T) {
	b := brittle{map[string]bool{}}
	plan := faults.Plan{Version: 1, Seed: 1}
	seen, _ := b.run(plan, Ask{})
	plan.Faults = seen.Faults
	noScenes := func(p faults.Plan, ask Ask) (Seen, bool) {
		seen, fails := b.run(p, ask)
		seen.Scenes = 0
		return seen, fails
	}
	if found, err := Search(plan, System{Run: noScenes}, SearchOptions{Budget: 500_000}); err != nil || len(found.Plan.Faults) != 40 {
		t.Errorf("without scenes: got %d faults and %v, want all 40", len(found.Plan.Faults), err)
	}
	system := System{Run: b.run}
	if found, err := Search(plan, system, SearchOptions{Budget: 500_000}); err != nil || len(found.Plan.Faults) > fewFaults {
		t.Errorf("got %d faults and %v, want at most %d", len(found.Plan.Faults), err, fewFaults)
	}
}
