package waits

import (
	"cmp"
	"slices"
	"strings"

	"distsim/internal/describe/conns"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// A connection is one of TCP as a chain of waits reads it.
type connection struct {
	*conns.Conn
	requests []*request // what its client has sent, but for housekeeping that expects no reply
	pushes   int        // what the server has sent unasked, after the first request
}

// A request is a message of a client.
type request struct {
	*conns.Message
	conn *connection

	awaits  bool           // it expects a reply, or may
	reply   *conns.Message // that completes its answer; if the protocol does not say, the server's next message
	Answer  string         // its own, or else that message if the two have taken turns; "": it is not known
	serving bool           // its node was serving a request, so it is probably not sent of the node's own accord
}

// A network is the connections of a run up to a record.
type network struct {
	trace   *sim.Trace
	traffic *conns.Traffic
	all     []*connection
	inbound map[sim.NodeID][]*request // the requests that have reached a node, in that order

	asked, answered map[conns.Endpoint]int // requests, by server
}

func networkOf(t *sim.Trace, end uint64) *network {
	n := &network{trace: t, traffic: conns.Of(t, end), inbound: map[sim.NodeID][]*request{}}
	n.asked, n.answered = map[conns.Endpoint]int{}, map[conns.Endpoint]int{}
	for _, c := range n.traffic.Conns {
		if c.Opened != nil {
			n.all = append(n.all, n.connectionOf(c))
		}
	}
	for _, list := range n.inbound {
		slices.SortFunc(list, func(a, b *request) int { return int(a.Arrived.Seq) - int(b.Arrived.Seq) })
	}
	for _, conn := range n.all {
		for _, x := range conn.requests {
			x.serving = n.servesAt(x.Sent)
		}
	}
	return n
}

func (n *network) connectionOf(c *conns.Conn) *connection {
	conn := &connection{Conn: c}
	for i, m := range c.Messages {
		if !m.ToServer {
			conn.pushes += points(1, len(conn.requests) > 0 && isPush(m, c.Messages[i-1]))
			continue
		}
		if m.Housekeeping && !m.Asks() {
			continue
		}
		x := &request{Message: m, conn: conn, awaits: m.Asks(), reply: replyTo(m), Answer: m.Answer}
		if x.Unnumbered() {
			x.awaits, x.reply = true, m.Sequel
		}
		if m.InTurn {
			x.Answer = m.Sequel.Text
		}
		conn.requests = append(conn.requests, x)
		n.asked[c.Server] += points(1, x.awaits)
		n.answered[c.Server] += points(1, x.reply != nil)
		if m.Arrived != nil && !m.Housekeeping {
			n.inbound[c.Server.Node] = append(n.inbound[c.Server.Node], x)
		}
	}
	return conn
}

// isPush reports whether a server has sent a message unasked, and not right after the one before it.
func isPush(m, previous *conns.Message) bool {
	unasked := m.Request == nil && (!m.Conn.Unpaired || !previous.ToServer)
	return unasked && !m.Housekeeping && m.Sent.At-previous.Sent.At > conns.LateFloor
}

// replyTo is the message that completes the answers to a request, or nil.
func replyTo(m *conns.Message) (reply *conns.Message) {
	for _, x := range m.Exchanges {
		if x.Answered == nil {
			return nil
		}
		if reply == nil || x.Answered.Sent.Seq > reply.Sent.Seq {
			reply = x.Answered
		}
	}
	return reply
}

// longestService is for how long after a request a node's own requests count as part of serving it.
const longestService = 30e9

// servesAt reports whether the node of a record has yet to answer the latest request that it has got.
func (n *network) servesAt(r *sim.Record) bool {
	list := n.inbound[r.Node]
	i, _ := slices.BinarySearchFunc(list, r.Seq, func(x *request, seq uint64) int { return int(x.Arrived.Seq) - int(seq) })
	if i == 0 || list[i-1].Arrived.Inc != r.Inc {
		return false
	}
	in := list[i-1]
	open := in.awaits && (in.reply == nil || in.reply.Sent.Seq > r.Seq)
	return open && n.answers(in.conn.Server) && r.At-in.Arrived.At < longestService
}

// answers reports whether a server replies to most requests, unlike the receiver of a one-way stream.
func (n *network) answers(server conns.Endpoint) bool {
	const benefitOfDoubt = 4
	return 2*n.answered[server]+benefitOfDoubt >= n.asked[server]
}

// awaited is the oldest request of a connection since the latest whose reply has arrived, or nil.
func (conn *connection) awaited() (oldest *request) {
	for _, x := range slices.Backward(conn.requests) {
		if x.answered() {
			break
		}
		if x.pending() {
			oldest = x
		}
	}
	return oldest
}

// pending reports whether the client of a request still expects its reply.
func (x *request) pending() bool {
	if x.Unnumbered() {
		return !x.answered() && (x.Stream == nil || !x.Stream.Withdrawn)
	}
	return slices.ContainsFunc(x.Exchanges, isAwaited)
}

func isAwaited(e *conns.Exchange) bool { return !e.Heard() && !e.Withdrawn }

// missingReply is the message with the first reply that the client of a pending request lacks; nil if that has not been sent.
func (x *request) missingReply() *conns.Message {
	if i := slices.IndexFunc(x.Exchanges, isAwaited); i >= 0 {
		return x.Exchanges[i].Answered
	}
	return x.reply
}

// answered reports whether the reply to a request has reached the client.
func (x *request) answered() bool { return x.reply != nil && x.reply.Arrived != nil }

// idleSince is when the last data was sent on a connection, or else when it was opened.
func (conn *connection) idleSince() sim.Time {
	if conn.LastData != nil {
		return conn.LastData.At
	}
	return conn.Opened.At
}

var subscribes = lazyregexp.New(`(?i)(^|/)([ps]?subscribe|sub|listen|watch)\b`)

// A subscription is a command after which a client expects data without asking.
type subscription struct {
	*request
	command string
}

// subscriptions are those of a connection. If its server keeps sending unasked, the last request counts as one.
func (conn *connection) subscriptions() (all []subscription) {
	for _, x := range conn.requests {
		for _, command := range x.Commands() {
			ofTransaction := strings.EqualFold(subscribes.FindString(command), "watch") // of Redis
			if subscribes.MatchString(command) && !ofTransaction {
				all = append(all, subscription{x, command})
			}
		}
	}
	if all == nil && conn.pushes > 1 {
		last := conn.requests[len(conn.requests)-1]
		return []subscription{{last, last.Plain()}}
	}
	return all
}

// kinds are what the commands of a request have in common with their repetitions.
func (x *request) kinds() (kinds []string) {
	if x.Opaque {
		return []string{"data"}
	}
	for _, command := range x.Commands() {
		if kind := kindOf(command); kind != "" && !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// kindOf is the first words of a command, without identifiers.
func kindOf(command string) string {
	const most = 4
	command, _, _ = strings.Cut(strings.TrimLeft(command, "[{"), `{"`)
	var first []string
	for _, w := range words.Of(command) {
		names := !w.Identifier() || w.Label == "evalsha"
		if names && len(w.Text) <= words.LongestWord && len(first) < most {
			first = append(first, w.Text)
		}
	}
	return strings.Join(first, " ")
}

// verb names a request in a key.
func (x *request) verb() string {
	for _, kind := range x.kinds() {
		return verbOf(kind)
	}
	return "data"
}

func verbOf(kind string) string {
	verb, _, _ := strings.Cut(kind, " ")
	return verb
}

// unheard names the first command of a request whose reply has not arrived, in a sentence and in a key.
func (x *request) unheard() (quoted, verb string) {
	i := slices.IndexFunc(x.Exchanges, isAwaited)
	if i <= 0 {
		return x.quoted(), x.verb()
	}
	text := x.Exchanges[i].Text
	return quoteCommand(text), cmp.Or(verbOf(kindOf(text)), x.verb())
}

// refusal is the first command of a request that has got an error, or nil.
func (x *request) refusal() *conns.Exchange {
	if i := slices.IndexFunc(x.Exchanges, func(e *conns.Exchange) bool { return e.Failed }); i >= 0 {
		return x.Exchanges[i]
	}
	return nil
}

// digest matches a hash or a UUID, which would take the room of the arguments after it.
var digest = lazyregexp.New(`\b([0-9a-f]{8})[0-9a-f-]{20,}\b`)

// quoted names a request in a sentence.
func (x *request) quoted() string {
	if x.Opaque {
		return "a message (" + x.Text + ")"
	}
	return quoteCommand(x.Plain())
}

func quoteCommand(text string) string {
	const longest = 60
	return "`" + cite(digest.ReplaceAllString(text, "$1…"), longest) + "`"
}

// cite is the beginning of a text, for the middle of a sentence.
func cite(text string, most int) string {
	return words.Balanced(phrase.Cut(words.Quote(text, words.LongestText), most))
}

var heartbeat = lazyregexp.New(`(?i)\bp[io]ng\b`)

// pings reports whether a request only shows that its sender lives.
func (x *request) pings() bool { return x.Housekeeping && heartbeat.MatchString(x.Text) }
