package outline_test

import (
	"fmt"
	"strings"
	"testing"

	"distsim/internal/dev/golden"
	"distsim/internal/run"
	"distsim/sim"
)

// installer keeps the last snapshot that it gets, also across a restart.
type installer struct {
	snapAt   int
	snapData string
	beaten   bool
}

func (n *installer) install(index int) {
	n.snapAt, n.snapData = index, fmt.Sprintf(`{"index":%d}`, index)
}

func (n *installer) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		n.install(int(env.File("snap").Size()))
	case snapshot:
		n.install(m.Index)
		env.File("snap").Append(make([]byte, m.Index))
		env.File("snap").Sync()
		env.SyncDir()
	case beat:
		n.beaten = true
	}
}

func installers(s *run.Setup) {
	s.World.AddServer(func() sim.Node { return &installer{} })
	s.World.AddServer(sim.Go(func(p *sim.Proc) {
		p.Send(sim.Server(1), snapshot{7})
		p.Sleep(100 * ms)
		p.Send(sim.Server(1), beat{1})
	}))
}

func TestAnInstalledSnapshotHasARowWithoutItsContents(t *testing.T) {
	rows, _ := outlineAndSteps(t, func(s *run.Setup) {
		installers(s)
		never(s, fmt.Sprintf("it has applied %q", `{"k":"v"}`), func(n *installer) bool { return n.beaten })
	}, "faults: []\n")
	golden.InOrder(t, rows, "n1 gets snapshot from n2 (snapAt 0→7)\n", "✗", "it has applied `{\"k\":\"v\"}`")
	if strings.Contains(rows, "Detail:") {
		t.Errorf("the outline repeats the violation:\n%s", rows)
	}
}

func TestARestartWithASnapshotSaysSo(t *testing.T) {
	rows, _ := outlineAndSteps(t, func(s *run.Setup) {
		installers(s)
		never(s, "wrong", func(n *installer) bool { return n.beaten })
	}, "faults:\n  - {crash: {target: n1}, at: 50ms, for: 1ms}\n")
	golden.InOrder(t, rows, "n1 gets snapshot from n2", "n1 restarts (with its snapshot of 0.00", "✗")
}
