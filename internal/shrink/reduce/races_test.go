package reduce

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"distsim/internal/guests/guesttrace"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/sim"
)

// delayed logs delays as it boots, as a guest would: one too early to be a suspect, and one that takes no time.
type delayed struct{ server int }

func (n delayed) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	env.Logf("%v", guesttrace.Delay{Line: "early.go:1", For: time.Millisecond})
	for range lastDelays / 2 {
		env.Logf("%v", guesttrace.Delay{Line: "all.go:1", For: time.Millisecond})
		env.Logf("%v", guesttrace.Delay{Line: fmt.Sprintf("n%d.go:1", n.server), For: time.Millisecond})
	}
	env.Logf("%v", guesttrace.Delay{Line: "yield.go:1"})
}

func TestRacesAreTheLastDelaysOfCrashedNodes(t *testing.T) {
	system, plan := restarts(), restarted()
	system.Build = func(s *run.Setup) {
		for i := range 3 {
			s.World.AddServer(func() sim.Node { return delayed{i + 1} })
		}
	}
	plan.Faults = plan.Faults[:2] // n3 does not crash
	j := &judge{Subject: Subject{Run: system.Run}}
	race := func(server int, line string) shrink.Race {
		return shrink.Race{Line: line, Node: sim.Server(server), Crash: plan.Faults[server-1].At}
	}
	want := []shrink.Race{race(2, "n2.go:1"), race(2, "all.go:1"), race(1, "n1.go:1")}
	if got := j.races(plan, shrink.Seen{Records: 1000}); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
