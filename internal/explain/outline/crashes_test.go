package outline_test

import (
	"strings"
	"testing"

	"distsim/internal/dev/golden"
	"distsim/internal/run"
	"distsim/sim"
)

// announcer tells n2 its term at 20ms, and never saves it.
type announcer struct {
	term      int
	restarted bool
}

func (a *announcer) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m {
	case sim.Boot{}:
		a.restarted = env.Incarnation() > 1
		env.Arm(timeout{}, 20*ms)
	case timeout{}:
		a.term++
		env.Send(sim.Server(2), beat{a.term})
	}
}

func TestTheLastMessageBeforeACrashHasARow(t *testing.T) {
	rowsWithCrash := func(at string) string {
		rows, _ := outlineAndSteps(t, func(s *run.Setup) {
			s.World.AddServer(func() sim.Node { return &announcer{} })
			s.World.AddServer(sim.Go(func(*sim.Proc) {}))
			never(s, "the term is lost", func(a *announcer) bool { return a.restarted && a.term == 0 })
		}, "faults:\n  - {crash: {target: n1}, at: "+at+", for: 1ms}\n")
		return rows
	}
	golden.InOrder(t, rowsWithCrash("21ms"), "n1 sends beat to n2 just before its crash (on timer timeout; term 0→1)", "n1 crashes")
	if rows := rowsWithCrash("100ms"); strings.Contains(rows, "just before") {
		t.Errorf("a message 80ms before the crash has a row:\n%s", rows)
	}
}
