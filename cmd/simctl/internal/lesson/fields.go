package lesson

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/kernel/display"
	"distsim/scenarios"
	"distsim/sim"
)

// field is the value of a node's field at an instant: n1 role at 1s.
func (t *told) field(text string) (string, error) {
	subject, at, _ := strings.Cut(text, " at ")
	nodeName, name, _ := strings.Cut(subject, " ")
	if name == "" || at == "" {
		return "", fmt.Errorf("%q: want field NODE NAME at TIME, such as field n1 role at 1s", text)
	}
	node, err := nodeNamed(nodeName, slices.Concat(t.run.Result.Servers, t.run.Result.Clients))
	if err != nil {
		return "", err
	}
	s, err := t.snapshot(at)
	if err != nil {
		return "", err
	}
	name, err = s.fullName(name, node)
	if err != nil {
		return "", err
	}
	if s.stopped[node] && !node.IsClient() {
		return "down", nil
	}
	return s.value(node, name), nil
}

// count is the number of running nodes whose field has a value at an instant: role=active at 1s.
func (t *told) count(text string) (string, error) {
	condition, at, _ := strings.Cut(text, " at ")
	name, want, _ := strings.Cut(condition, "=")
	if name == "" || want == "" || at == "" {
		return "", fmt.Errorf("%q: want count NAME=VALUE at TIME, such as count role=active at 1s", text)
	}
	s, err := t.snapshot(at)
	if err != nil {
		return "", err
	}
	name, err = s.fullName(name, slices.Concat(t.run.Result.Servers, t.run.Result.Clients)...)
	if err != nil {
		return "", err
	}
	n := 0
	for node, names := range s.names {
		if names[name] && !s.stopped[node] && strings.EqualFold(s.value(node, name), want) {
			n++
		}
	}
	return strconv.Itoa(n), nil
}

// snapshot has the fields of all nodes at one instant of a run.
type snapshot struct {
	values  map[sim.NodeID]map[string]string
	stopped map[sim.NodeID]bool
	names   map[sim.NodeID]map[string]bool // the fields that each node has at any time in the run
}

// snapshot repeats the run to collect the same fields as the player: those of a View, those of a node
// without one, and the values of a Display method.
func (t *told) snapshot(at string) (*snapshot, error) {
	until, err := readInstant(at)
	if err != nil {
		return nil, err
	}
	run, err := t.branch.Scenario.Run(t.branch.Plan(), scenarios.Options{Records: true, Display: true, MaxRecords: whatif.MaxRecords})
	if err != nil {
		return nil, err
	}
	s := &snapshot{values: map[sim.NodeID]map[string]string{}, stopped: map[sim.NodeID]bool{}, names: map[sim.NodeID]map[string]bool{}}
	for _, r := range run.Result.Trace.Records() {
		changes := map[string]string{}
		for _, x := range run.Result.Displayed[r.Seq] {
			if x.Kind == display.Value {
				changes[x.Name] = x.Text
			}
		}
		for _, f := range slices.Concat(r.Fields, run.Result.Fields[r.Seq]) {
			changes[f.Name] = f.Value()
		}
		s.addNames(r.Node, changes)
		if r.At <= until {
			s.apply(&r, changes)
		}
	}
	return s, nil
}

func (s *snapshot) addNames(node sim.NodeID, changes map[string]string) {
	if s.names[node] == nil {
		s.names[node] = map[string]bool{}
	}
	for name := range changes {
		s.names[node][name] = true
	}
}

func (s *snapshot) apply(r *sim.Record, changes map[string]string) {
	if r.Kind == sim.KindBoot || s.values[r.Node] == nil {
		s.values[r.Node] = map[string]string{}
	}
	switch r.Kind {
	case sim.KindBoot:
		s.stopped[r.Node] = false
	case sim.KindCrash, sim.KindHalt:
		s.stopped[r.Node] = true
	}
	maps.Copy(s.values[r.Node], changes)
}

// value is "none" for a field that is empty or not set.
func (s *snapshot) value(node sim.NodeID, name string) string {
	if v := s.values[node][name]; v != "" && v != "-" {
		return v
	}
	return "none"
}

// fullName finds a field of some nodes. The name of its part may be left out, as in term for raft.term.
func (s *snapshot) fullName(name string, nodes ...sim.NodeID) (string, error) {
	all := map[string]bool{}
	for _, node := range nodes {
		maps.Copy(all, s.names[node])
	}
	if all[name] {
		return name, nil
	}
	known := slices.Sorted(maps.Keys(all))
	matches := slices.DeleteFunc(slices.Clone(known), func(full string) bool { return !strings.HasSuffix(full, "."+name) })
	switch len(matches) {
	case 0:
		return "", fmt.Errorf("there is no field %q; the fields are %s", name, cmp.Or(strings.Join(known, ", "), "not visible, so give the node a View method"))
	case 1:
		return matches[0], nil
	}
	return "", fmt.Errorf("several parts have a field %q; use one of %s", name, strings.Join(matches, ", "))
}

// nodeNamed finds a node by a name such as n1.
func nodeNamed(name string, nodes []sim.NodeID) (sim.NodeID, error) {
	if i := slices.IndexFunc(nodes, func(id sim.NodeID) bool { return id.String() == name }); i >= 0 {
		return nodes[i], nil
	}
	return 0, fmt.Errorf("%q is not one of the nodes %v", name, nodes)
}
