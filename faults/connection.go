package faults

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/plan/faultkind"
	"distsim/internal/plan/sites"
	"distsim/sim"
)

// Connection selects a TCP connection between guests by one of its packets. That is the first matching packet with new
// data that would arrive while the fault is active. The packet may be in flight when the fault begins.
type Connection struct {
	From, To []sim.NodeID // the sender and receiver of the packet; nil means any node
	Type     string       // the protocol and the server's port, such as tcp:5432; empty means any
	Contains string       // text that the payload must contain, such as COMMIT, ignoring ASCII case
	Skip     int64        // how many matching packets pass first

	// Request is an alternative to Contains. It selects a request that is sent while the fault is active, by the name
	// that a test's fault matrix shows for it. That name is the request's text with ? in place of values. A prefix of a
	// name followed by "…" also matches.
	Request string
	Except  []string // names or prefixes to exclude from Request
	During  string   // "call" matches only while servers work on a client's request, and "background" only at other times
	Reply   bool     // selects the first packet of the reply; From and To still describe the request
}

func (c *Connection) fields(v fieldVisitor) {
	v.Name("type", &c.Type)
	v.Nodes("from", &c.From)
	v.Nodes("to", &c.To)
	v.Name("contains", &c.Contains)
	v.Int("skip", &c.Skip)
	v.Name("request", &c.Request)
	visitNames(v, "except", &c.Except)
	v.Word("during", &c.During, sites.InCall, sites.InBackground)
	v.Flag("reply", &c.Reply)
}

func (Connection) otherwise(field string) string {
	return map[string]string{"type": "any port", "from": "all nodes", "to": "all nodes", "contains": "any data", "request": "any data", "during": "at any time"}[field]
}

func (c Connection) check(all bool) error {
	const needsNoPacket = "%s selects a packet, but with all the fault waits for none; remove one of the two"
	switch {
	case all && c.Contains != "":
		return wrong("contains", needsNoPacket, "contains")
	case all && c.Skip != 0:
		return wrong("skip", needsNoPacket, "skip")
	case c.Skip < 0:
		return wrong("skip", "skip is %d; it is the number of matching packets that pass first, so it cannot be negative", c.Skip)
	}
	return firstError(checkName("type", c.Type), checkName("contains", c.Contains), distinct("from", c.From), distinct("to", c.To), c.checkRequest(all))
}

func (Connection) serversOnly() {}

// missed says why the fault has taken no connection.
func (c Connection) missed(all bool) string {
	switch {
	case all:
		return "no matching connection was established at that time"
	case c.Skip > 0:
		return fmt.Sprintf("fewer than %d matching packets arrived while it was active", uint64(c.Skip)+1)
	case c.Reply:
		return fmt.Sprintf("no request %q was answered while it was active", c.Request)
	case c.Request != "":
		return fmt.Sprintf("no request %q was sent while it was active", c.Request)
	case c.Contains != "":
		return fmt.Sprintf("no matching packet with %q arrived while it was active", c.Contains)
	}
	return "no matching packet with new data arrived while it was active"
}

// intercept puts the fault's rule in force. took is called for each connection that it takes.
func (c Connection) intercept(s *arena, t guests.Treatment, all bool, took func()) (end func()) {
	met, hit, trace := s.met, s.hit(), s.world.Trace()
	struck := len(trace.Struck) - 1
	number := func(id sim.NodeID) uint32 { return uint32(id) }
	rule := guests.ConnectionRule{
		From: mapped(c.From, number), To: mapped(c.To, number), Type: c.Type, Contains: c.Contains, Skip: c.Skip, All: all, Treatment: t,
		Took: func(taken guests.Taken) {
			if hit != nil {
				*met, *hit = true, true
			}
			if hit != nil && struck >= 0 {
				c.retell(&trace.Struck[struck], t, taken)
			}
			took()
		},
	}
	if c.Request != "" {
		return c.interceptRequest(s.world, rule)
	}
	return s.world.Internals().Intercept(rule)
}

// retell adds the affected connection to the description of a fault.
func (c Connection) retell(struck *sim.Struck, t guests.Treatment, taken guests.Taken) {
	from, to := sim.NodeID(taken.From), sim.NodeID(taken.To)
	struck.Nodes = slices.Compact(sorted(append(struck.Nodes, from, to)))
	if taken.Segment == nil {
		return
	}
	what := quoted(taken.Segment.Title())
	if c.Reply {
		what = "the reply to " + quoted(c.Request)
	}
	struck.Send = taken.Send
	switch t {
	case guests.Hold:
		struck.Words = fmt.Sprintf("%s from %v to %v is held, while other connections pass", what, from, to)
	case guests.Reset:
		struck.Words = fmt.Sprintf("%s from %v to %v is lost, and its connection is reset", what, from, to)
	case guests.Truncate:
		struck.Words = fmt.Sprintf("%s from %v to %v is cut short, and its connection is closed", what, from, to)
	case guests.Drop:
		struck.Words = fmt.Sprintf("%s from %v to %v is lost, and its connection is silently dropped for good", what, from, to)
	case guests.Discard:
		struck.Words = fmt.Sprintf("%s from %v to %v is lost, and its connection hangs for good, although TCP acknowledges", what, from, to)
	}
}

// quoted is the beginning of a packet's title, as a sentence has it.
func quoted(title string) string {
	const most = 48
	if title == "" || title == "TLS" {
		return "data"
	}
	if len([]rune(title)) > most {
		title = string([]rune(title)[:most-1]) + "…"
	}
	return `"` + title + `"`
}

// waits says what the fault does until it has its packet; see retell.
func (c Connection) waits(fault string) string {
	what := either(c.Contains == "", "data ", fmt.Sprintf("%q ", c.Contains))
	if c.Request != "" {
		what = either(c.Reply, "the reply to ", "") + quoted(c.Request) + " "
	}
	text := strings.TrimSpace(fault + " of a connection waits for " + what + ends("from ", c.From) + ends("to ", c.To))
	return text + either(c.Skip == 0, "", fmt.Sprintf(", after it has let %d pass", c.Skip))
}

// every names the connections of a fault with All.
func (c Connection) every() string {
	text := "all " + either(c.Type == "", "", c.Type+" ") + "connections "
	if len(c.From) > 0 && len(c.To) > 0 {
		return text + "between " + people(c.From) + either(len(c.From)+len(c.To) > 2, " on one side and ", " and ") + people(c.To) + " "
	}
	return text + ends("of ", slices.Concat(c.From, c.To))
}

// connection draws the requests to one server, or its replies.
func (d *dice) connection() (c Connection, ok bool) {
	if len(d.servers) == 0 {
		return c, false
	}
	server := []sim.NodeID{d.servers[d.below("node", int64(len(d.servers)))]}
	if d.below("reply", 2) == 0 {
		return Connection{To: server}, true
	}
	return Connection{From: server}, true
}

// needsSockets reports whether planners generate a kind only for guests that use sockets.
func needsSockets(k Kind) bool { return faultkind.Is(k, faultkind.NeedsSockets) }
