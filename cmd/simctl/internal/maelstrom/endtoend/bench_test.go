package maelstrom_test

import (
	"testing"
	"time"

	"distsim/cmd/simctl/internal/maelstrom"
	"distsim/scenarios"
)

// BenchmarkSeed runs one seed after another of our solutions in Go. x-real-time is the virtual time of a run over its duration.
func BenchmarkSeed(b *testing.B) {
	for _, s := range []solution{
		{challenge: "3c", bin: "testdata/maelstrom/go/broadcast"},
		{challenge: "3d", bin: "testdata/maelstrom/go/broadcast", args: []string{"-star"}},
	} {
		b.Run(s.challenge, func(b *testing.B) {
			needs(b)
			plan, scenario, virtual := s.plan(), maelstrom.Scenario(), time.Duration(0)
			if _, _, err := scenario.System(plan.Params); err != nil { // it builds the program
				b.Fatal(err)
			}
			for b.Loop() {
				plan.Seed++
				run, err := scenario.Run(plan, scenarios.Options{})
				if err != nil || len(run.Result.Findings) > 0 {
					b.Fatalf("seed %d fails: %v", plan.Seed, err)
				}
				virtual += time.Duration(run.Result.End)
			}
			b.ReportMetric(virtual.Seconds()/b.Elapsed().Seconds(), "x-real-time")
		})
	}
}
