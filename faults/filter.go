package faults

import (
	"fmt"
	"slices"

	"distsim/sim"
)

// Filter drops all messages of one Type from some nodes to others. From and To default to
// all nodes. Type is a name from the trace: raft/raft.Append matches only in the part raft of a
// node, and raft.Append in every part. Messages in flight that would arrive during the fault are
// dropped too, and a FIFO stream breaks.
type Filter struct {
	Type     string
	From, To []sim.NodeID
}

func (Filter) Kind() Kind       { return "filter" }
func (f Filter) String() string { return spell(f) }
func (f Filter) tells() string {
	what := "messages " + either(f.Type != "", "of type "+f.Type+" ", "")
	if len(f.From) > 1 && slices.Equal(f.From, f.To) {
		return what + ends("between ", f.From) + "are lost"
	}
	return what + ends("from ", f.From) + ends("to ", f.To) + "are lost"
}

func (f Filter) visit(v fieldVisitor) Fault {
	v.Name("type", &f.Type)
	v.Nodes("from", &f.From)
	v.Nodes("to", &f.To)
	return f
}

func (f Filter) validate() error {
	if f.Type == "" {
		return missing("type", "the messages to drop, such as raft.Append")
	}
	return firstError(checkName("type", f.Type), distinct("from", f.From), distinct("to", f.To))
}

func (Filter) otherwise(field string) string {
	return map[string]string{"from": "all nodes", "to": "all nodes"}[field]
}

func (Filter) blocked(*arena) error { return nil }

func (f Filter) apply(s *arena) func() {
	return s.world.Disturb(sim.LinkRule{From: f.From, To: f.To, Type: f.Type, Cut: true, Met: s.met, Hit: s.hit()})
}

func (f Filter) missed() string {
	return fmt.Sprintf("no %s was sent on these links while it was active", f.Type)
}

func (Filter) serversOnly() {}

func (Filter) within(Model) error { return nil }
func (Filter) weaker() []Fault    { return nil }

func (Filter) needs(m Model) []need { return []need{oneOrMore("Types", m.Types)} }

// draw picks one of the types that the model names, mostly on one side of one
// server.
func (Filter) draw(d *dice) Fault {
	if len(d.servers) == 0 {
		return nil
	}
	f := Filter{Type: d.model.Types[d.below("type", int64(len(d.model.Types)))]}
	one := []sim.NodeID{d.servers[d.below("node", int64(len(d.servers)))]}
	switch d.below("side", 3) {
	case 0:
		f.From = one
	case 1:
		f.To = one
	}
	return f
}
