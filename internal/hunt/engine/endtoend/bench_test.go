package engine_test

import (
	"context"
	"slices"
	"testing"

	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/scenarios"
	"distsim/sim"
)

// BenchmarkRun is one checked run of each scenario, as a hunt makes them.
func BenchmarkRun(b *testing.B) {
	for _, s := range scenarios.All() {
		b.Run(s.Name, func(b *testing.B) {
			b.ReportAllocs()
			var events uint64
			w := sim.New(sim.Config{})
			for seed := uint64(1); b.Loop(); seed++ {
				events += runWith(b, s, seeded(seed), run.Options{World: w}).World.Events()
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(events), "ns/event")
		})
	}
}

// BenchmarkHunt is a hunt of one seed range on one worker and on two, in turns: the
// ratio is how many times faster two are.
func BenchmarkHunt(b *testing.B) {
	raft, _ := engine.Find(scenarios.All(), "raft")
	var took [2][]float64
	for b.Loop() {
		for i := range took {
			h := engine.Hunt{Scenario: raft, From: 1, To: 200, Workers: i + 1}
			rep, err := h.Run(context.Background())
			if err != nil || rep.Ran != 200 {
				b.Fatalf("%d runs: %v", rep.Ran, err)
			}
			took[i] = append(took[i], float64(rep.WallNS))
		}
	}
	for i := range took {
		slices.Sort(took[i])
	}
	one, two := took[0][len(took[0])/2], took[1][len(took[1])/2]
	b.ReportMetric(200e9/one, "runs/s:j1")
	b.ReportMetric(200e9/two, "runs/s:j2")
	b.ReportMetric(one/two, "ratio:j2")
}

// BenchmarkPlanners is the runs of a hunt, sorted by the planner that their seeds choose. The ratio is the
// time of an event with scenes, relative to one with timed faults.
func BenchmarkPlanners(b *testing.B) {
	for _, name := range []string{"raft", "twopc", "shard", "es", "kv-crdt"} {
		b.Run(name, func(b *testing.B) {
			s, _ := engine.Find(scenarios.All(), name)
			var took, events [2]float64
			w := sim.New(sim.Config{})
			for seed := uint64(1); b.Loop(); seed++ {
				before := b.Elapsed()
				r := runWith(b, s, seeded(seed), run.Options{World: w, Thorough: true})
				i := min(len(r.Scenes), 1)
				took[i] += float64(b.Elapsed() - before)
				events[i] += float64(r.World.Events())
			}
			b.ReportMetric(took[1]/events[1]/(took[0]/events[0]), "scenes/timed")
		})
	}
}
