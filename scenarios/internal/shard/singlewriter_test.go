package shard

import (
	"context"
	"testing"

	"distsim/internal/hunt/engine"
)

// A leader that is busy for 1 ms with each message answers 300 users a second at once, and leaves most
// of 800 waiting.
func TestALeaderHasALimit(t *testing.T) {
	s := singleWriter()
	s.Vary.Values, s.Vary.Seeds = []string{"300", "800"}, 1
	r, err := s.Experiment(context.Background(), []engine.Value{{Name: "seconds", Text: "1"}}, 1, 1, nil)
	if err != nil {
		t.Fatal(err)
	}
	below, above := r.Rows[0], r.Rows[1]
	if p99 := below.Times.P99; p99 > 150e6 {
		t.Errorf("300 users a second: p99 is %v ns, want 150 ms or less", p99)
	}
	for _, c := range []struct {
		row      engine.VaryRow
		min, max float64
	}{{below, 0, 0.1}, {above, 0.4, 1}} {
		if waits, _ := c.row.Others[1].Float(); waits < c.min || waits > c.max {
			t.Errorf("%s users a second: %.2f still wait at the end, want %v to %v", c.row.Value, waits, c.min, c.max)
		}
	}
}
