// Package sites tells apart the places in programs that send requests, as far as the network shows them.
//
// A bug is often in the handling of one error: the statement that stores a feed fails, and a mutex stays locked. To find
// it, a fault must meet that very statement, and not one of the forty others on the same connection. So each request gets
// a name, which is its text without values, such as "UPDATE feeds SET checked_at=? WHERE id=?". Faults select by that name.
//
//	name.go   the names
//	watch.go  the requests of a run
//	learn.go  the sites of a run without faults
package sites

import (
	"slices"
	"strings"
	"time"

	"distsim/internal/guests"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// The two contexts of a request. A handler and a worker often send the same one, and handle its errors differently.
const (
	InCall       = "call"       // the servers are busy with the request of a client
	InBackground = "background" // a timer or a queue has caused it
)

// callGap is the longest pause within the work on one call.
const callGap = sim.Time(300 * time.Millisecond)

// A Use is one request.
type Use struct {
	At       sim.Time
	From, To sim.NodeID
	Type     string // of its segments, such as tcp:5432
	Name     string
	During   string   // InCall or InBackground
	Replied  sim.Time // 0: not known
}

// Target is the request without its time, sender and context.
func (u Use) Target() Use { return Use{To: u.To, Type: u.Type, Name: u.Name} }

// IsCommit reports whether it is named after the request before it.
func (u Use) IsCommit() bool {
	name, _, _ := strings.Cut(u.Name, " ")
	return isCommit(name)
}

// A Sent is a request that is leaving its node.
type Sent struct {
	Use
	Segment guests.Segment

	conn   *conn
	number int // on its connection; 0: the protocol has none
}

// OnReply calls a function with the first segment of the reply, as that leaves its node.
func (s Sent) OnReply(tell func(guests.Segment)) {
	s.conn.awaited = append(s.conn.awaited, awaited{s.number, tell})
}

// A Watch names the requests of a world.
type Watch struct {
	conns     map[end]*conn
	listeners []*func(Sent)
	callEnds  sim.Time // unless a server goes on with the latest call by then
}

// An end is the one that has opened a connection.
type end struct {
	node   sim.NodeID
	number uint64
}

type conn struct {
	previous string // the name of its latest request
	hadHTTP  bool
	awaited  []awaited
}

type awaited struct {
	number int
	tell   func(guests.Segment)
}

// Of returns the watch of a world. The first call must precede the first connection. It returns nil if the world has no
// runner that keeps an account of its guests.
func Of(w *sim.World) *Watch {
	facts := settings.Of(w)
	if facts.Sites == nil && w.Internals().Decode() {
		x := &Watch{conns: map[end]*conn{}}
		w.AddInvariant(sim.ObserveSends(x.sent))
		facts.Sites = x
	}
	x, _ := facts.Sites.(*Watch)
	return x
}

// Listen calls a function for each request, until stop is called.
func (x *Watch) Listen(tell func(Sent)) (stop func()) {
	x.listeners = append(x.listeners, &tell)
	return func() {
		x.listeners = slices.DeleteFunc(x.listeners, func(other *func(Sent)) bool { return other == &tell })
	}
}

func (x *Watch) sent(w *sim.World, from, to sim.NodeID, m sim.Message) {
	segment, ok := m.(guests.Segment)
	if !ok || from == to {
		return
	}
	source, target := segment.Ends()
	hasData := len(segment.NewData()) > 0
	switch {
	case source == 0 || !hasData:
	case source%2 == 1:
		x.request(Use{At: w.Now(), From: from, To: to, Type: segment.TypeName()}, end{from, source}, segment)
	case x.conns[end{to, target}] != nil:
		x.conns[end{to, target}].reply(segment)
		if to.IsClient() {
			x.callEnds = 0
		}
	}
}

func (x *Watch) request(u Use, e end, segment guests.Segment) {
	c, known := x.conns[e]
	if !known {
		c = &conn{}
		x.conns[e] = c
	}
	u.During = InBackground
	if u.From.IsClient() || u.At < x.callEnds {
		u.During, x.callEnds = InCall, u.At+callGap
	}
	name, number := c.firstRequest(segment, !known)
	switch {
	case name == "":
		return
	case isCommit(name) && c.previous != "":
		u.Name = name + " after " + c.previous
	default:
		u.Name, c.previous = name, name
	}
	for _, tell := range x.listeners {
		(*tell)(Sent{u, segment, c, number})
	}
}

// reply takes data from the end that has accepted the connection.
func (c *conn) reply(segment guests.Segment) {
	parts := segment.Payload().Parts
	c.awaited = slices.DeleteFunc(c.awaited, func(a awaited) bool {
		answers := func(p guests.Part) bool { return p.Role == guests.Reply && p.Number == a.number }
		found := a.number == 0 || len(parts) == 0 || slices.ContainsFunc(parts, answers)
		if found {
			a.tell(segment)
		}
		return found
	})
}
