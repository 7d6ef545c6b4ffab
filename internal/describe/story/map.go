package story

import (
	"slices"

	"distsim/sim"
)

// Map is the cluster at an instant.
type Map struct {
	// Sides are groups between which no message passes, each with servers first. If there are no such
	// groups, all nodes are on one side. Neither has the nodes that reach more than one side, and
	// Cuts the cut links that the sides do not show.
	Sides   [][]string `json:"sides"`
	Neither []string   `json:"neither,omitempty"`
	Cuts    []Cut      `json:"cuts,omitempty"`

	Nodes []Node `json:"nodes"` // servers, then clients
	Arrow *Arrow `json:"arrow,omitempty"`
}

// Node is one machine on a map.
type Node struct {
	Name    string `json:"name"`
	Role    string `json:"role,omitempty"`    // as its view has it: leader
	Leads   bool   `json:"leads,omitempty"`   // it believes that it leads
	Stands  bool   `json:"stands,omitempty"`  // for election
	Follows string `json:"follows,omitempty"` // whom it takes for the leader
	Lock    string `json:"lock,omitempty"`    // in whose critical section it is
	State   string `json:"state,omitempty"`   // down or paused; "": well
	Skew    string `json:"skew,omitempty"`    // of its wall clock, in a story: +31.2ms; "": none
}

// Arrow is the message that matters.
type Arrow struct {
	From string `json:"from"`
	To   string `json:"to"`
	Lost bool   `json:"lost,omitempty"`
}

// Map returns the state of the cluster right after a record, with the record's message as its arrow.
func (t *Teller) Map(record uint64) Map { return t.mapAt(t.event(record, "")) }

// mapAt draws the cluster as it was right after a moment; a fault has then done its work.
func (t *Teller) mapAt(m moment) Map {
	at := m.seq
	for r := t.trace.At(at + 1); r != nil && r.Cause == m.seq && t.trace.At(m.seq).Kind == sim.KindFault; r = t.trace.At(at + 1) {
		at++
	}
	p := t.linksAt(m.seq).partition()
	out := Map{Sides: p.Sides, Neither: p.Neither, Cuts: p.Cuts, Nodes: []Node{}}
	for _, id := range slices.Concat(t.servers, t.clients) {
		b := t.cast.at(id, at)
		n := Node{Name: id.String(), Role: b.role, Leads: b.leads(), Stands: b.stands(), Lock: b.lock}
		if b.leader != 0 && b.leader != id {
			n.Follows = b.leader.String()
		}
		switch {
		case b.down: // it believes nothing
			n = Node{Name: n.Name, Role: n.Role, State: "down"}
		case b.paused:
			n.State = "paused"
		}
		out.Nodes = append(out.Nodes, n)
	}
	if m.from != 0 && m.to != 0 && m.from != m.to {
		out.Arrow = &Arrow{From: m.from.String(), To: m.to.String(), Lost: m.lost}
	}
	t.nameNodes(&out)
	return out
}

// nameNodes gives the nodes of a new map their names.
func (t *Teller) nameNodes(m *Map) {
	for _, side := range append(slices.Clip(m.Sides), m.Neither) {
		for i := range side {
			t.names.Replace(&side[i])
		}
	}
	for i := range m.Cuts {
		t.names.Replace(&m.Cuts[i].From, &m.Cuts[i].To)
	}
	for i := range m.Nodes {
		t.names.Replace(&m.Nodes[i].Name, &m.Nodes[i].Follows)
	}
	if m.Arrow != nil {
		t.names.Replace(&m.Arrow.From, &m.Arrow.To)
	}
}
