package counterfactual_test

import (
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

type (
	enrol   struct{}
	ripen   struct{}
	harvest struct{ Crates int }
	audit   struct{}
)

// barn is a protocol with no name that the explainer knows. n2 enrols with n1, and after 20ms sends it 3
// crates. n1 keeps its stock in memory, and panics if the crates come twice, come late, or are lost.
type barn struct {
	farmers, stock int
	season         string
}

func (b *barn) View(v *sim.View) {
	v.Int("farmers", int64(b.farmers))
	v.Int("stock", int64(b.stock))
	v.Text("season", b.season)
}

func (b *barn) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		if b.season = "spring"; env.ID() == sim.Server(1) {
			env.Arm(audit{}, 100*time.Millisecond)
			return
		}
		env.Send(sim.Server(1), enrol{})
		env.Arm(ripen{}, 20*time.Millisecond)
	case enrol:
		b.farmers++
		b.season = "summer"
	case ripen:
		b.season = "autumn"
		env.Send(sim.Server(1), harvest{Crates: 3})
	case harvest:
		b.stock += m.Crates
		if b.farmers > 0 && b.season == "winter" {
			panic("a harvest in winter")
		}
	case audit:
		if b.season = "winter"; b.farmers > 0 && b.stock > 3 {
			panic("too many crates")
		}
		if b.farmers == 0 && b.stock == 0 {
			panic("the barn is empty")
		}
	}
}

func barnText(t *testing.T, fault faults.Entry) (*counterfactual.Explanation, string) {
	t.Helper()
	return pairText(t, func() sim.Node { return &barn{} }, fault)
}

// pairText explains the panic that a fault causes in a system of two nodes.
func pairText(t *testing.T, node func() sim.Node, fault faults.Entry) (*counterfactual.Explanation, string) {
	t.Helper()
	system := &run.System{MinChaos: 200 * time.Millisecond, Chaos: 200 * time.Millisecond, World: sim.Config{Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}}, Build: func(s *run.Setup) {
		for range 2 {
			s.World.AddServer(node)
		}
	}}
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{fault}}, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	why, err := counterfactual.Explain(reduce.Subject{Run: system.Run}, r, "panic", counterfactual.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return why, textOf(t, why)
}

func wantAll(t *testing.T, text string, wants ...string) {
	t.Helper()
	for _, want := range wants {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing from\n%s", want, text)
		}
	}
}

const ms = time.Millisecond

func TestDuplicateSaysWhenItWasSent(t *testing.T) {
	why, text := barnText(t, faults.Entry{Fault: faults.Duplicate{PPM: 1_000_000}, At: sim.Time(10 * ms), For: 20 * ms})
	wantAll(t, text, "n1 gets harvest{Crates:3} from n2 (a duplicate, sent at 0.020s; stock 3→6)")
	for _, s := range why.Steps {
		if strings.Contains(s.Note, "duplicate") && s.Without != counterfactual.Needed {
			t.Errorf("the run passes without the duplicate, and yet: %+v", s)
		}
	}
}

func TestLateMessageSaysWhenItWasSent(t *testing.T) {
	_, text := barnText(t, faults.Entry{Fault: faults.Clog{Target: faults.On(sim.Server(2))}, At: sim.Time(10 * ms), For: 100 * ms})
	wantAll(t, text, "harvest {Crates:3}; late, sent at 0.020s", "season changes from summer to winter")
}

func TestRestartSaysWhatWentBack(t *testing.T) {
	_, text := barnText(t, faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(30 * ms), For: ms})
	wantAll(t, text, "n1 restarts (the restart lost farmers: 1→0, stock: 3→0)")
}
