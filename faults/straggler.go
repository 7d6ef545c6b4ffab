package faults

import (
	"cmp"
	"errors"
	"fmt"

	"distsim/sim"
)

// Straggler holds back single messages while later ones overtake them. It holds the next Count messages that match
// Type, From and To. A field that is left out matches any message. Type is the name of a message type in the trace, as
// for `filter`.
//
// With Duplicate, the next messages that are sent arrive as usual, and a copy of each is
// held back: a stale duplicate. The fault model must then allow duplicate too.
//
// Healing releases the messages. They arrive at that instant, even if their sender or receiver has restarted meanwhile.
// They are lost if the receiver is down or cut off at that time. The fault is skipped on FIFO links, which keep their
// order.
type Straggler struct {
	Type     string
	From, To []sim.NodeID
	Count    int64 // 0 means 1

	Duplicate bool
}

// maxStragglers bounds Straggler.Count.
const maxStragglers = 1000

func (Straggler) Kind() Kind       { return "straggler" }
func (f Straggler) String() string { return spell(f) }

func (f Straggler) tells() string {
	what := either(f.Type != "", f.Type+" message", "message")
	fate := either(f.Duplicate, "duplicated, to arrive again later", "held back")
	if f.Count > 1 {
		return fmt.Sprintf("the next %d %ss %s%sare %s", f.Count, what, ends("from ", f.From), ends("to ", f.To), fate)
	}
	return fmt.Sprintf("the next %s %s%sis %s", what, ends("from ", f.From), ends("to ", f.To), fate)
}

func (f Straggler) visit(v fieldVisitor) Fault {
	v.Name("type", &f.Type)
	v.Nodes("from", &f.From)
	v.Nodes("to", &f.To)
	v.Int("count", &f.Count)
	v.Flag("duplicate", &f.Duplicate)
	return f
}

func (f Straggler) validate() error {
	if f.Count < 0 || f.Count > maxStragglers {
		return outside("count", f.Count, "1 … %d", maxStragglers)
	}
	return firstError(checkName("type", f.Type), distinct("from", f.From), distinct("to", f.To))
}

func (Straggler) otherwise(field string) string {
	return map[string]string{"type": "any type", "from": "all nodes", "to": "all nodes", "count": "1"}[field]
}

func (Straggler) blocked(s *arena) error {
	if s.world.Net().FIFO {
		return reason{text: "FIFO links keep their order"}
	}
	return nil
}

func (f Straggler) apply(s *arena) func() {
	return s.world.Disturb(sim.LinkRule{
		From: f.From, To: f.To, Type: f.Type, Hold: !f.Duplicate, Copies: f.Duplicate,
		Limit: int(cmp.Or(f.Count, 1)), Met: s.met, Hit: s.hit(),
	})
}

func (f Straggler) missed() string {
	return fmt.Sprintf("no matching %s arrived while it was active", cmp.Or(f.Type, "message"))
}

func (f Straggler) weaker() []Fault {
	if f.Count <= 1 {
		return nil
	}
	f.Count = 0
	return []Fault{f}
}

func (Straggler) serversOnly() {}

func (f Straggler) within(m Model) error {
	if f.Duplicate && (!m.Allows("duplicate") || m.DuplicatePPM == 0) {
		return errors.New("it duplicates messages, which the fault model does not allow")
	}
	return nil
}

// draw holds back messages to one server. Scenes also choose a type, among those that the run has shown.
func (Straggler) draw(d *dice) Fault {
	if len(d.servers) == 0 {
		return nil
	}
	return Straggler{To: []sim.NodeID{d.servers[d.below("node", int64(len(d.servers)))]}, Count: 2 * d.below("count", 3)}
}
