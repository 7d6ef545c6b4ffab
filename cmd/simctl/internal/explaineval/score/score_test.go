package score

import (
	"math"
	"testing"

	"distsim/cmd/simctl/internal/explaineval/oracle"
	"distsim/internal/explain/causes"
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
	steps := []oracle.Step{{Record: 1, Last: 2, Faulty: true}, {Record: 3, Last: 3}}
	for record, want := range []bool{false, true, true, false, false, true} {
		x := &causes.Explanation{Steps: []causes.Step{{Record: uint64(record)}}}
		if got := Of(x, trace, steps, nil); got != (Ranking{Printed: want}) {
			t.Errorf("record %d: got %+v, want printed: %t", record, got, want)
		}
	}
	elsewhere, patched := []causes.Line{{File: "b/x.go", Func: "T.f"}}, []causes.Line{{File: "a/x.go", Func: "T.f"}}
	for want, unusual := range map[Ranking][]causes.UnusualStep{
		{Place: 2, Printed: true, HasLines: true, AnyLine: true}: {{Record: 3, Lines: elsewhere}, {Record: 1, Lines: patched}},
		{HasLines: true, FirstLine: true, AnyLine: true}:         {{Record: 3}, {Record: 3, Lines: patched}},
	} {
		if got := Of(&causes.Explanation{Unusual: &causes.Unusual{Steps: unusual}}, trace, steps, []string{"a.T.f"}); got != want {
			t.Errorf("%+v: got %+v, want %+v", unusual, got, want)
		}
	}
}
