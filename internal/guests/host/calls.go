package host

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strconv"

	"distsim/internal/guests"
	"distsim/internal/guests/network"
	"distsim/internal/guests/system/wire"
	"distsim/internal/lazyregexp"
)

// A client that gives up hides a call that would never end, as most servers then close their side. So while a server owes
// a client an HTTP response, the client's FIN or reset waits, as it would on a connection that a fault holds.

// calls are the connections that clients have opened, by the guest's numbers for them.
type calls map[int64]*call

type call struct {
	guests.Call        // zero: no request is complete
	received    []byte // of the request so far
	withheld    []wire.Message
}

// longestCall limits the bytes of a request that counts as one.
const longestCall = 64 << 10

// withholds notes an event of the network, and reports whether the guest is not to get it yet.
func (n *node) withholds(m *wire.Message) bool {
	c := n.calls[m.ID]
	switch {
	case m.Kind == wire.Accepted && n.account.KeepsCalls && n.proc.ID().IsServer() && network.IsClient(m.Peer):
		if n.calls == nil {
			n.calls = calls{}
		}
		n.calls[m.ID] = new(call)
	case c == nil:
	case m.Kind == wire.Data:
		n.receiveCall(c, m)
	case m.Kind != wire.Fin && m.Kind != wire.Reset:
	case c.Line == "":
		delete(n.calls, m.ID)
	default:
		c.withheld = append(c.withheld, *m)
		return true
	}
	return false
}

func (n *node) receiveCall(c *call, m *wire.Message) {
	c.received = append(c.received, m.Data...)
	line, possible := requestIn(c.received)
	switch {
	case !possible || c.Line != "" || len(c.received) > longestCall:
		delete(n.calls, m.ID)
	case line != "":
		c.Call = guests.Call{Line: line, At: n.kernel.Now()}
	}
}

var (
	requestLine   = lazyregexp.New(`^([A-Z]+ /[^\s?]*)\S* HTTP/1\.[01]\r\n`)
	contentLength = lazyregexp.New(`(?i)\r\ncontent-length: *(\d+)`)
	streams       = lazyregexp.New(`(?i)\r\n(transfer-encoding|upgrade|expect):`)
)

// requestIn returns the method and path of an HTTP request if the bytes are all of one, and whether they may become that.
func requestIn(data []byte) (line string, possible bool) {
	first := requestLine.FindStringSubmatch(string(data))
	head, body, complete := bytes.Cut(data, []byte("\r\n\r\n"))
	if first == nil || streams.Match(head) {
		return "", false
	}
	length := 0
	if m := contentLength.FindStringSubmatch(string(head)); m != nil {
		length, _ = strconv.Atoi(m[1]) // one that overflows never arrives
	}
	if !complete || len(body) != length {
		return "", len(body) <= length
	}
	return first[1], true
}

// endCall follows an effect of the guest on a connection. The first bytes of a response end its call.
func (n *node) endCall(m *wire.Message) {
	c := n.calls[m.ID]
	switch {
	case c == nil:
	case m.Kind == wire.Close || m.Kind == wire.Reset:
		delete(n.calls, m.ID)
	case m.Kind != wire.Data && m.Kind != wire.Fin:
	case c.withheld != nil:
		n.release(m.ID)
	case c.Line != "":
		*c = call{}
		n.machine.EndedCalls++
	}
}

func (n *node) release(id int64) {
	withheld := n.calls[id].withheld
	delete(n.calls, id)
	for i := range withheld {
		n.tell(&withheld[i])
	}
}

// OpenCalls implements guests.Server.
func (n *node) OpenCalls() (open []guests.Call) {
	for _, id := range slices.Sorted(maps.Keys(n.calls)) {
		if c := n.calls[id]; c.Line != "" && n.Running() {
			open = append(open, c.Call)
		}
	}
	slices.SortStableFunc(open, func(a, b guests.Call) int { return cmp.Compare(a.At, b.At) })
	return open
}

// ReleaseCalls implements guests.Server.
func (n *node) ReleaseCalls() {
	before := len(n.events)
	for _, id := range slices.Sorted(maps.Keys(n.calls)) {
		if n.calls[id].Line != "" {
			n.release(id)
		}
	}
	if len(n.events) > before {
		n.kernel.Interrupt(sigcont{})
	}
}
