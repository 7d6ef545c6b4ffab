package delve

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

type echo struct{}

func (echo) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if n, ok := m.(int); ok {
		env.Reply(env.ReplyTo(), n)
	}
}

// exchange is a run in which a client gets a reply from n1, while another message arrives at n2.
func exchange(t *testing.T, stop *sim.Breakpoint, panics bool) *run.Result {
	t.Helper()
	system := run.System{World: sim.Config{Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}}, Chaos: time.Second, MinChaos: time.Second,
		Build: func(s *run.Setup) {
			n1 := s.World.AddServer(func() sim.Node { return echo{} })
			n2 := s.World.AddServer(func() sim.Node { return echo{} })
			s.World.AddClient(sim.Go(func(p *sim.Proc) {
				p.Send(n1, 1)
				p.Send(n2, "unrelated")
				p.Recv()
				if panics {
					panic("boom")
				}
				p.Send(n1, 2) // its reply finds the Proc ended
			}))
		}}
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}}, run.Options{Records: true, Break: stop})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// last is the last record of a kind on a node.
func last(r *run.Result, kind sim.Kind, node sim.NodeID) (seq uint64) {
	for _, c := range r.Trace.Records() {
		if c.Kind == kind && c.Node == node {
			seq = c.Seq
		}
	}
	return seq
}

func TestChosenStep(t *testing.T) {
	r := exchange(t, nil, true)
	c1 := []sim.NodeID{sim.Client(1)}
	atN1, atN2, atC1 := last(r, sim.KindDeliver, sim.Server(1)), last(r, sim.KindDeliver, sim.Server(2)), last(r, sim.KindDeliver, c1[0])
	r.Findings = append(r.Findings,
		run.Finding{Violation: sim.Violation{Property: "history", Seq: atC1, Nodes: c1}, Ops: []history.Op{{}}},
		run.Finding{Violation: sim.Violation{Property: "invariant", Seq: last(r, sim.KindSend, sim.Server(1))}},
		run.Finding{Violation: sim.Violation{Property: "at the end"}},
		run.Finding{Violation: sim.Violation{Property: run.HangProperty, Seq: atC1}})
	for property, want := range map[string]uint64{"panic": atC1, "history": atN1, "invariant": atN1, "at the end": atN2, run.HangProperty: 0, "holds": 0} {
		if got := Explained(r, &counterfactual.Explanation{Property: property, Unusual: &counterfactual.Unusual{}}); got != want {
			t.Errorf("%s: got record %d, want %d", property, got, want)
		}
	}
	unusual := &counterfactual.Unusual{Steps: []counterfactual.UnusualStep{{Record: atN2}, {Record: atN1}}}
	for property, want := range map[string]uint64{"history": atN2, "panic": atC1} {
		if got := Explained(r, &counterfactual.Explanation{Property: property, Unusual: unusual}); got != want {
			t.Errorf("%s with unusual steps: got record %d, want %d", property, got, want)
		}
	}
}

func TestMissed(t *testing.T) {
	plain := exchange(t, nil, false)
	for record, want := range map[uint64]string{
		plain.Trace.Len + 1:                         fmt.Sprintf("the run ends at record %d", plain.Trace.Len),
		last(plain, sim.KindSend, sim.Server(1)):    fmt.Sprintf("(send) begins no step; use %d, the step of n1", last(plain, sim.KindDeliver, sim.Server(1))),
		last(plain, sim.KindDeliver, sim.Client(1)): "the Proc of c1 does not continue",
		1: "(phase) begins no step; choose a boot, a timer or a delivery",
	} {
		stop := &sim.Breakpoint{Record: record}
		r := exchange(t, stop, false)
		if err := Missed(stop, r.Trace); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("record %d: got %v, want %q", record, err, want)
		}
		if r.Hash != plain.Hash {
			t.Errorf("record %d: the breakpoint changes the run", record)
		}
	}
}
