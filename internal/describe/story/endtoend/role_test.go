package story_test

import (
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

// link is a server of a chain. It takes the role next when its predecessor has been silent for 100ms.
type link struct{ role, next string }

type (
	beat    struct{}
	beatDue struct{}
	silence struct{}
)

func (l *link) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m.(type) {
	case sim.Boot, beatDue:
		if n := env.ID().Ordinal(); n < len(env.Servers()) {
			env.Send(sim.Server(n+1), beat{})
			env.Arm(beatDue{}, 30*time.Millisecond)
		}
	case beat:
		env.Arm(silence{}, 100*time.Millisecond)
	case silence:
		l.role = l.next
	}
}

func (l *link) View(v *sim.View) { v.Text("role", l.role) }

// noTakeover is violated when n2 takes the first role of the chain.
type noTakeover struct{}

func (noTakeover) Name() string { return "no-takeover" }

func (noTakeover) Check(w *sim.World, node sim.NodeID) *sim.Violation {
	if l, ok := w.Node(node).(*link); !ok || node != sim.Server(2) || l.role != l.next {
		return nil
	}
	return &sim.Violation{Nodes: []sim.NodeID{sim.Server(1), node}, Detail: "the chain has changed"}
}

// chainSummary crashes a target in a chain of servers with these roles, and returns the summary of the run.
func chainSummary(t *testing.T, target faults.Target, roles ...string) string {
	t.Helper()
	system := &run.System{MinChaos: time.Second, Chaos: time.Second, Build: func(s *run.Setup) {
		for _, name := range roles {
			s.World.AddServer(func() sim.Node { return &link{role: name, next: roles[0]} })
		}
		s.World.AddInvariant(noTakeover{})
	}}
	crash := faults.Entry{At: sim.Time(300 * time.Millisecond), For: 500 * time.Millisecond, Fault: faults.Crash{Target: target}}
	result, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{crash}}, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	return written(t, result.Stories()[0])
}

func wantLines(t *testing.T, got string, wants ...string) {
	t.Helper()
	for _, want := range wants {
		if !strings.Contains(got, want) {
			t.Errorf("the summary lacks %q:\n%s", want, got)
		}
	}
}

func TestMasterIsLeaderForFaultsAndSummaries(t *testing.T) {
	got := chainSummary(t, faults.Aim(faults.Leader), "master", "replica", "replica")
	wantLines(t, got, "n1, the master, crashes", "n2 takes over as master")
}

func TestCustomRolesAppearInSummaries(t *testing.T) {
	got := chainSummary(t, faults.On(sim.Server(1)), "head", "middle", "tail")
	wantLines(t, got, "n1, the head, crashes", "n2 becomes head")
}
