package subject

import (
	"fmt"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/scenarios"
)

// protocolPlan is a plan of a go test of Raft that lists 3 and 5 nodes.
func protocolPlan(notes *strings.Builder) *Plan {
	raft := scenarios.Protocol{Name: "raft", Params: scenarios.Choices{"nodes": {3, 5}}}
	s := (&Env{Notes: notes}).Of(&scenarios.Scenario{Elsewhere: func(plan faults.Plan, o run.Options) (*run.Result, error) {
		system, params, err := raft.System(plan.Params)
		if err != nil {
			return nil, err
		}
		plan.Params = params
		return system.Run(plan, o)
	}})
	s.kind = &goTest{}
	return &Plan{Subject: s}
}

func TestSetRefusesAValueThatWouldNotRun(t *testing.T) {
	for setting, want := range map[string]string{
		"reads=local": "would run with reads=log",
		"nodes=7":     "would run with nodes=3",
		"nodes=5":     "<nil>",
		"reads=log":   "<nil>",
		"ops=08":      "<nil>", // it is below the default
	} {
		name, text, _ := strings.Cut(setting, "=")
		p := protocolPlan(nil)
		p.ref.Set = scenarios.Values{{Name: name, Text: text}}
		if got := fmt.Sprint(p.checkSet()); !strings.Contains(got, want) {
			t.Errorf("--set %s: got %s, want %s", setting, got, want)
		}
	}
}

func TestAHuntOfAPlanNamesTheValuesThatRun(t *testing.T) {
	var notes strings.Builder
	p := protocolPlan(&notes)
	p.Path, p.Plan.Params = "old.yaml", []faults.Param{{Name: "nodes", Value: "5"}, {Name: "reads", Value: "local"}}
	got, _ := p.HuntParams(nil)
	if got.Text("reads") != "log" || got.Text("nodes") != "5" || !strings.Contains(notes.String(), "the plan has reads=local") {
		t.Errorf("got %v and the notes %q, want 5 nodes, reads=log and a note", got, notes.String())
	}
}
