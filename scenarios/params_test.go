package scenarios

import (
	"context"
	"testing"
	"time"

	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/testlevel"
)

// What a scenario declares depends on its parameters: with too little load or
// too short a partition the violations of split-brain are not certain.
func TestSweepSplitBrainDeclaresByItsParameters(t *testing.T) {
	testlevel.Costly(t)
	h := scenariotest.Few(t, 10, 600, 20)
	for _, set := range [][]Value{
		{{Name: "ops", Text: "1"}}, {{Name: "ops", Text: "60"}}, {{Name: "partition", Text: "500ms"}}, {{Name: "partition", Text: "1s"}}, {{Name: "partition", Text: "10s"}},
		{{Name: "nodes", Text: "3"}}, {{Name: "nodes", Text: "9"}}, {{Name: "keys", Text: "1"}}, {{Name: "keys", Text: "2"}}, {{Name: "keys", Text: "8"}}, {{Name: "keys", Text: "100"}},
		{{Name: "clients", Text: "2"}}, {{Name: "clients", Text: "9"}, {Name: "ops", Text: "450"}}, {{Name: "clients", Text: "9"}, {Name: "ops", Text: "1000"}, {Name: "keys", Text: "8"}},
	} {
		h.Scenario, h.Params = named("split-brain"), set
		r, err := h.Run(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		if len(r.Failures) > 0 || r.Missing > 0 {
			t.Errorf("%v: %d undeclared violations, %d runs without one declared always", set, len(r.Failures), r.Missing)
		}
	}
}

func TestResolveRefusesWhatDoesNotFit(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{"node", "5", `scenario split-brain has no parameter "node" (did you mean "nodes"?)`},
		{"NODES", "5", `scenario split-brain has no parameter "NODES" (did you mean "nodes"?)`},
		{"zzzzzz", "5", `scenario split-brain has no parameter "zzzzzz" (there are: nodes, clients, keys, ops, partition)`},
		{"nodes", "2", "scenario split-brain: nodes=2: want a whole number from 3 to 99"},
		{"nodes", "five", "scenario split-brain: nodes=five: want a whole number from 3 to 99"},
		{"partition", "1h", "scenario split-brain: partition=1h: want a duration from 500ms to 1m0s, such as 150ms"},
		{"clients", "1", "scenario split-brain: clients=1: each side of the partition needs one; want 2 or more"},
	} {
		_, err := named("split-brain").Resolve([]Value{{Name: c.name, Text: c.text}})
		if err == nil || err.Error() != c.want {
			t.Errorf("%s=%s: got %v, want %s", c.name, c.text, err, c.want)
		}
	}
}

// A parameter without bounds takes any number or duration that is not negative.
func TestResolveWithoutBounds(t *testing.T) {
	s := &Scenario{Name: "free", Params: []Param{{Name: "n", Default: "1"}, {Name: "d", Kind: Duration, Default: "1s"}}}
	if v, err := s.Resolve([]Value{{Name: "n", Text: "12"}, {Name: "d", Text: "3h"}}); err != nil || v.Int("n") != 12 || v.Duration("d") != 3*time.Hour {
		t.Errorf("got %v, %v", v, err)
	}
	if _, err := s.Resolve([]Value{{Name: "n", Text: "-1"}}); err == nil {
		t.Error("n=-1 is accepted")
	}
}

// A choice takes its words and says which there are.
func TestResolveChoices(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"quorum", "scenario raft: reads=quorum: want one of log, index, local, lease"},
		{"indx", `scenario raft: reads=indx: want one of log, index, local, lease (did you mean "index"?)`},
		{"Log", `scenario raft: reads=Log: want one of log, index, local, lease (did you mean "log"?)`},
		{"", "scenario raft: reads=: want one of log, index, local, lease"},
	} {
		_, err := named("raft").Resolve([]Value{{Name: "reads", Text: c.text}})
		if err == nil || err.Error() != c.want {
			t.Errorf("reads=%s: got %v, want %s", c.text, err, c.want)
		}
	}
	for given, want := range map[string]string{"": "log", "index": "index", "local": "local"} {
		var set []Value
		if given != "" {
			set = []Value{{Name: "reads", Text: given}}
		}
		v, err := named("raft").Resolve(set)
		if err != nil || v.Choice("reads") != want {
			t.Errorf("reads=%s: got %v, %v", given, v, err)
		}
	}
}
