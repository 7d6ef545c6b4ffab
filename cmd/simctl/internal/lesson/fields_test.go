package lesson

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim"
)

type promote struct{}

// spare is on duty from the start if it is n1, and otherwise after a second. It has no View.
type spare struct{ onDuty bool }

func (s *spare) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m.(type) {
	case sim.Boot:
		s.onDuty = env.ID() == sim.Server(1)
		env.Arm(promote{}, time.Second)
	case promote:
		s.onDuty = true
	}
}

// namedSpare shows one of two roles.
type namedSpare struct {
	spare
	busy, idle string
}

func (s *namedSpare) View(v *sim.View) {
	name := s.idle
	if s.onDuty {
		name = s.busy
	}
	v.Text("role", name)
}

// pair is a scenario of two servers.
func pair(name string, build func() sim.Node) *scenarios.Scenario {
	return &scenarios.Scenario{
		Name: name,
		Declare: func(scenarios.Values) scenarios.Declaration {
			return scenarios.Declaration{Model: faults.Model{Kinds: []faults.Kind{"crash"}}, Chaos: 2 * time.Second, Quiet: time.Second}
		},
		Config: func(scenarios.Values) sim.Config {
			return sim.Config{Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}}
		},
		Build: func(b *scenarios.Build) {
			b.World.AddServer(build)
			b.World.AddServer(build)
			b.World.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(2 * time.Second) }))
		},
	}
}

func TestQueriesAnswerOrSayWhyTheyCannot(t *testing.T) {
	all := append(scenarios.All(),
		pair("unknown", func() sim.Node { return &namedSpare{busy: "active", idle: "standby"} }),
		pair("known", func() sim.Node { return &namedSpare{busy: "master", idle: "learner"} }),
		pair("bare", func() sim.Node { return &spare{} }))
	const unknownRoles = "their roles are active, standby; the known roles of a leader are leader, primary, master, coordinator;"
	const write = " with request c1 put: {key: x, value: red} at 100ms"
	for _, c := range []struct{ scenario, query, answer, problem string }{
		{"unknown", "leaders at 1500ms", "", unknownRoles},
		{"unknown", "leader at 1500ms", "", unknownRoles},
		{"unknown", "takeovers", "", unknownRoles},
		{"unknown", "count role=active at 500ms", "1", ""},
		{"unknown", "count role=active at 1500ms", "2", ""},
		{"unknown", "count role=active at 1500ms with crash n1 at 1200ms", "1", ""},
		{"unknown", "field n2 role at 500ms", "standby", ""},
		{"unknown", "field n1 role at 1500ms with crash n1 at 1200ms", "down", ""},
		{"unknown", "field n2 state at 1s", "", `there is no field "state"; the fields are`},
		{"unknown", "count state=active at 1s", "", `there is no field "state"`},
		{"unknown", "field n3 role at 1s", "", `"n3" is not one of the nodes`},
		{"unknown", "field n1 role", "", "want field NODE NAME at TIME"},
		{"unknown", "count role at 1s", "", "want count NAME=VALUE at TIME"},
		{"unknown", "count role=active at -1s", "", "is not a time"},
		{"unknown", "answered", "", "record no operations"},
		{"known", "leaders at 500ms", "1", ""},
		{"known", "takeovers", "2", ""},
		{"known", "takeovers at 500ms", "", `remove "at 500ms"`},
		{"bare", "leaders at 500ms", "", `no server's View has a field "role"`},
		{"bare", "count onDuty=true at 1500ms", "2", ""},
		{"split-brain", "field n3 x at 50ms" + write, "none", ""},
		{"split-brain", "field n3 x at 1s" + write, "red", ""},
		{"split-brain", "answered c9" + write, "", `"c9" is not one of the nodes`},
		{"split-brain-quorum", "field n3 term at 1s" + write, "1", ""},
	} {
		l, err := Parse("t.md", fmt.Sprintf("# T\n> scenario: %s\n> change: quiet\n", c.scenario))
		if err != nil {
			t.Fatal(err)
		}
		s, err := l.Open(all)
		if err != nil {
			t.Fatal(err)
		}
		got, _, err := s.ask(c.query)
		if c.problem == "" && (err != nil || got != c.answer) || c.problem != "" && !strings.Contains(fmt.Sprint(err), c.problem) {
			t.Errorf("%s: %s gives %q and the error %v, want %s%s", c.scenario, c.query, got, err, c.answer, c.problem)
		}
	}
}

// These facts stand in the text of a lesson, where no question checks them.
func TestStatementsOfLessons(t *testing.T) {
	const fixed = " with against split-brain-quorum"
	statements := map[string]map[string]string{
		"split-brain": {
			"count x=blue at 1900ms":                  "3",
			"count x=red at 3s":                       "5",
			"leader at 1900ms" + fixed:                "n1 and n5",
			"field n1 raft.commit at 1900ms" + fixed:  "1",
			"count raft.log.last=4 at 2500ms" + fixed: "5",
		},
		"partial-partition": {"figure elections while links are down with scenario raft-partial-prevote": "0"},
	}
	for _, l := range lessons(t) {
		for query, want := range statements[l.Name] {
			s, err := l.Open(scenarios.All())
			if err != nil {
				t.Fatal(err)
			}
			if got, _, err := s.ask(query); err != nil || got != want {
				t.Errorf("%s: %s gives %q and the error %v, want %s", l.Name, query, got, err, want)
			}
		}
	}
}
