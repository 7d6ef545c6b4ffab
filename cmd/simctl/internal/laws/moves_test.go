//go:build linux

package laws

import (
	"fmt"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/moves"
	"distsim/internal/dev/sweep"
	"distsim/internal/run"
	"distsim/sim"
)

// Moves made by hand keep the past and replay from a file, and a correct service passes them.
func TestSweepCorrectServicesPassMoves(t *testing.T) {
	sweep.Only(t)
	for _, s := range []subject{inGo("jobs", jobs), inGo("replica", replica)} {
		t.Run(s.name, func(t *testing.T) {
			test := s.open(t)
			before, err := test.Run(withoutFaults(), run.Options{Records: true})
			if err != nil {
				t.Fatal(err)
			}
			at := moves.FaultPhase(before).From + sim.Time(time.Millisecond)
			for _, text := range []string{"split n2", "heal", "crash n2", "restart n2", "pause n2", "resume n2"} {
				m, err := moves.Parse(fmt.Sprintf("%s at %v", text, at))
				if err != nil {
					t.Fatal(err)
				}
				plan, err := m.Apply(&run.System{}, before)
				if err != nil {
					t.Fatal(err)
				}
				plan.Scenario = s.name
				after, err := test.Run(saved(t, plan), run.Options{Records: true})
				if err == nil {
					err = moves.SamePast(before.Trace, after.Trace, at)
				}
				if err != nil {
					t.Fatalf("%s: %v", m.Text, err)
				}
				if len(after.Findings) > 0 || after.Hash == before.Hash {
					t.Fatalf("%s has no effect, or fails with %q", m.Text, causesOf(after))
				}
				before = after
				at += sim.Time(170 * time.Millisecond)
			}
		})
	}
}
