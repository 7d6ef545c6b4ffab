package scenarios

import (
	"testing"
	"time"

	"distsim/internal/dev/bench"
	"distsim/internal/hunt/engine"
)

// BenchmarkEvent is what an event costs in a hunt, with all checks, over one of the frozen loop.
func BenchmarkEvent(b *testing.B) {
	const seeds = 200 // every hunt ends with five runs that check determinism
	for _, name := range []string{"raft", "lock", "twopc"} {
		b.Run(name, func(b *testing.B) {
			s, _ := Find(All(), name)
			bench.InTurns(b, bench.Lane{Name: "hunt", Turn: func(int) int {
				h := engine.Hunt{Scenario: s, From: 1, To: seeds, Workers: 1}
				r, err := h.Run(b.Context())
				if err != nil || r.Ran != seeds {
					b.Fatalf("%+v, %v", r, err)
				}
				return int(r.Events)
			}}, bench.Frozen(time.Minute))
		})
	}
}

// BenchmarkCases is what one case of an enumeration costs, in events of the frozen loop.
func BenchmarkCases(b *testing.B) {
	for _, protocol := range []string{"alone", "backup"} {
		b.Run(protocol, func(b *testing.B) {
			s := named("twopc-exhaustive")
			for i := range s.Cases.Of {
				s.Cases.Of[i].Bounds.Limit = 1000
			}
			bench.InTurns(b, bench.Lane{Name: "case", Turn: func(int) int {
				r, err := s.Explore(b.Context(), []Value{{Name: "protocol", Text: protocol}, {Name: "participants", Text: "2"}}, 1, 1, nil)
				if err != nil {
					b.Fatal(err)
				}
				return r.Families[0].Cases
			}}, bench.Frozen(time.Minute))
		})
	}
}
