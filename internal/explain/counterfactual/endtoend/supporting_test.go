package counterfactual_test

import (
	"strings"
	"testing"

	"distsim/faults"
	"distsim/sim"
)

// grower is a protocol in which n1 orders crates from n2, and panics if none come. n2 keeps the order in memory.
type grower struct{ orders, stock int }

func (g *grower) View(v *sim.View) { v.Int("orders", int64(g.orders)) }

func (g *grower) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		if env.ID() == sim.Server(1) {
			env.Send(sim.Server(2), enrol{})
			env.Arm(audit{}, 100*ms)
		}
	case enrol:
		g.orders++
		env.Arm(ripen{}, 20*ms)
	case ripen:
		env.Send(sim.Server(1), harvest{Crates: 3})
	case harvest:
		g.stock += m.Crates
	case audit:
		if g.stock == 0 {
			panic("no crates")
		}
	}
}

// No message leads from the restart to the panic, but the crash is needed, and the restart shows why.
func TestRestartOfASilentNodeIsTold(t *testing.T) {
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(2))}, At: sim.Time(10 * ms), For: ms}
	_, text := pairText(t, func() sim.Node { return &grower{} }, crash)
	wantAll(t, text, "n2 restarts (the restart lost orders: 1→0)")
}

const sloppyQuorum = `
version: 1
scenario: kv-sloppy
params: {nodes: 4, clients: 2}
seed: 1
calm: true
faults:
  - partition: {groups: [[n1, n4], [n2, n3]]}
    at: 0s
    for: 1s
workload:
  - {op: c1#1, put: {key: k1}, at: 0s}
  - {op: c2#1, get: {key: k1}, at: 500ms}
`

// A read changes no state, so a row shows which replica it asked. What clients receive is not repeated.
func TestARowShowsWhereAResponseCameFrom(t *testing.T) {
	text := textOf(t, explained(t, sloppyQuorum, "regular", nil))
	wantAll(t, text, "{found nil", "} from n3")
	if strings.Contains(text, "c1 receives") || strings.Contains(text, "c2 receives") || strings.Count(text, "\n") > 15 {
		t.Errorf("want at most 15 lines, and no step of a client:\n%s", text)
	}
}
