package maelstrom

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/maelstrom/program"
	"distsim/internal/hunt/engine"
	"distsim/internal/kernel/names"
	"distsim/internal/lazyregexp"
	"distsim/scenarios"
)

// SpecOf reads from parameters which program runs, and how. Any of them may be missing.
func SpecOf(v scenarios.Values) (s program.Spec, err error) {
	lists := map[string]*[]string{"env": &s.Env, "interpreter": &s.Interpreter, "build": &s.Build}
	for _, p := range v {
		switch list := lists[p.Name]; {
		case p.Name == "bin":
			s.Path = p.Text
		case p.Name == "dir":
			s.Dir = p.Text
		case p.Name == "lockstep":
			s.Lockstep = p.Text == "true"
		case p.Name == "native":
			s.Native = p.Text == "true"
		case list != nil && p.Text != "" && json.Unmarshal([]byte(p.Text), list) != nil:
			return s, &engine.ParamError{Scenario: Name, Name: p.Name, Text: p.Text, Want: "a JSON array of strings"}
		}
	}
	return s, cmp.Or(s.Check(), s.CheckSecrets())
}

// Record returns the parameters that stand for a program.
func Record(p *program.Program) scenarios.Values {
	v := scenarios.Values{
		{Name: "bin", Text: p.Path}, {Name: "runtime", Text: p.Runtime}, {Name: "hash", Text: p.Digest},
		{Name: "env", Text: Array(p.Env)}, {Name: "dir", Text: p.Dir}, {Name: "interpreter", Text: Array(p.Interpreter)}, {Name: "build", Text: Array(p.Build)},
	}
	if digests := p.SecretDigests(); digests != nil {
		v = append(v, scenarios.Value{Name: "secrets", Text: strings.Join(digests, " ")})
	}
	if p.Native {
		v = append(v, scenarios.Value{Name: "native", Text: "true"})
	}
	return v
}

// Array is a list as the text of a parameter.
func Array(list []string) string {
	if len(list) == 0 {
		return ""
	}
	return string(encode(list))
}

func (o *options) open() (*program.Program, error) {
	if o.Text("bin") == "" {
		return nil, o.wrong("bin", "the program to test; 'simctl maelstrom test' sets it")
	}
	spec, err := SpecOf(o.Values)
	if err != nil {
		return nil, err
	}
	p, err := program.Open(spec)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", o.Text("bin"), err)
	}
	return p, nil
}

var nodeName, clientName = lazyregexp.New(`^[a-z][a-z0-9_.-]{0,62}$`), lazyregexp.New(`^c\d+$`)

func (o *options) checkNames() error {
	all := list(o.Text("nodes"))
	if !validNames(all) {
		return o.wrong("nodes", "different names in lower case that begin with a letter, and are not those of clients or services, such as n1,n2,n3")
	}
	if len(all) > 0 && len(all) < o.nodes {
		return o.wrong("nodes", fmt.Sprintf("a name for each of the %d nodes of node-count", o.nodes))
	}
	return nil
}

func validNames(all []string) bool {
	for i, name := range all {
		if !nodeName.MatchString(name) || clientName.MatchString(name) || name == "null" || slices.Contains(services, name) || slices.Contains(all[:i], name) {
			return false
		}
	}
	return true
}

// NameNodes spells nodes in this process from now on as the parameter nodes says; if that is empty or wrong, from n0 on.
func NameNodes(nodes string) {
	all := list(nodes)
	if !validNames(all) {
		all = nil
	}
	names.Use(&names.Scheme{Servers: all, Services: services})
}
