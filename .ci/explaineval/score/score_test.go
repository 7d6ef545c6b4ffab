package score

import (
	"math"
	"testing"

	"distsim/.ci/explaineval/oracle"
	"distsim/internal/explain/counterfactual"
	"distsim/sim"
)

func TestBaselines(t *testing.T) {
	server, client, faulty := oracle.Step{Server: true}, oracle.Step{}, oracle.Step{Server: true, Faulty: true}
	r := Baselines([]oracle.Step{server, faulty, server, client, server, client})
	if !r.LastThree || r.Faulty != 1 || r.Problem != "" || math.Abs(r.Chance()-0.5) > 1e-9 {
		t.Errorf("third from the end, of six: got %+v and a chance of %v", r, r.Chance())
	}
	if r := Baselines([]oracle.Step{faulty, server, server, server, {Faulty: true}}); r.LastThree {
		t.Errorf("fourth from the end, and a client: got %+v", r)
	}
	if r := Baselines([]oracle.Step{server}); r.Problem == "" || r.Chance() != 0 {
		t.Errorf("no faulty step: got %+v and a chance of %v", r, r.Chance())
	}
}

func TestExplanationsAreScored(t *testing.T) {
	trace := &sim.Trace{}
	for _, c := range []sim.Core{
		{Kind: sim.KindDeliver}, {Kind: sim.KindWrite, Cause: 1},
		{Kind: sim.KindTimer, Cause: 1}, {Kind: sim.KindSynced, Cause: 1}, {Kind: sim.KindSend, Cause: 1},
	} {
		trace.Add(sim.Record{Core: c})
	}
	steps := []oracle.Step{{Record: 1, Last: 2, Faulty: true, Decisive: true}, {Record: 3, Last: 3}}
	for record, want := range []bool{false, true, true, false, false, true} {
		x := &counterfactual.Explanation{Steps: []counterfactual.Step{{Record: uint64(record)}}}
		if got := Of(x, trace, steps); got != (Ranking{Printed: want}) {
			t.Errorf("record %d: got %+v, want printed: %t", record, got, want)
		}
	}
	unusual := &counterfactual.Unusual{Steps: []counterfactual.UnusualStep{{Record: 3}, {Record: 1}}}
	if got, want := Of(&counterfactual.Explanation{Unusual: unusual}, trace, steps), (Ranking{Place: 2}); got != want {
		t.Errorf("the second unusual step is faulty: got %+v, want %+v", got, want)
	}
	unusual.Hints = unusual.Steps
	if got := Of(&counterfactual.Explanation{Unusual: unusual}, trace, steps); !got.Printed {
		t.Errorf("the second hint is decisive: got %+v", got)
	}
}
