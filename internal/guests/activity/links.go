package activity

import (
	"cmp"
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
	"distsim/sim"
	"distsim/sim/transcript/phrase"
)

// A link is the life of one TCP connection. Unlike traffic, it keeps handshakes, housekeeping and the ways in which
// connections end, since a wait may be for any of those.
type link struct {
	client, server endpoint
	opened         *sim.Record // the first SYN
	accepted       *sim.Record // the first SYN-ACK; nil: there is none
	established    bool        // the client has received that
	clientEnd      *sim.Record // the client's first FIN or RST
	serverEnd      *sim.Record // the arrival of the server's, or of a fault's
	dropped        *sim.Struck // the fault that has made its segments vanish for good

	requests []*transfer
	open     []*transfer // those of them without a reply
	pushes   int         // what the server has sent unasked, after the first request

	bySummary map[string]*transfer
	latest    *transfer
}

// A transfer is the data that one end of a link has sent in one step.
type transfer struct {
	link          *link
	text          string
	opaque        bool // text is only its size, or the name of its protocol
	housekeeping  bool
	sent, arrived *sim.Record
	reply         *transfer // the server's next one
	serving       bool      // its node was serving a request, so it is probably not sent of the node's own accord
}

// links are the connections of a run up to a record.
type links struct {
	trace   *sim.Trace
	all     []*link
	byEnds  map[[2]endpoint]*link
	bySend  map[uint64]*link
	data    map[uint64]*transfer     // by the record of a transmission
	inbound map[sim.NodeID]*transfer // the latest request that has reached a node

	asked, answered map[endpoint]int // requests, by server
}

func linksOf(t *sim.Trace, end uint64) *links {
	n := &links{trace: t, byEnds: map[[2]endpoint]*link{}, bySend: map[uint64]*link{}, data: map[uint64]*transfer{},
		inbound: map[sim.NodeID]*transfer{}, asked: map[endpoint]int{}, answered: map[endpoint]int{}}
	records := t.Records()
	for i := range min(end, uint64(len(records))) {
		switch r := &records[i]; r.Kind {
		case sim.KindSend:
			n.sent(r)
		case sim.KindDeliver:
			n.delivered(r)
		}
	}
	for i := range t.Struck {
		if f := &t.Struck[i]; f.Kind == "drop_connection" {
			n.markDropped(f)
		}
	}
	return n
}

func (n *links) sent(r *sim.Record) {
	name := n.trace.NameOf(&r.Core)
	p, ok := parsePacket(r.Text)
	if !ok || !strings.HasPrefix(name, "tcp") {
		return
	}
	from, to := endpoint{r.Node, p.from}, endpoint{r.Peer, p.to}
	if name == "tcp.Syn" && !p.resent && r.Copy == 0 {
		n.all = append(n.all, &link{client: from, server: to, opened: r, bySummary: map[string]*transfer{}})
		n.byEnds[[2]endpoint{from, to}] = n.all[len(n.all)-1]
	}
	l := cmp.Or(n.byEnds[[2]endpoint{from, to}], n.byEnds[[2]endpoint{to, from}])
	if l == nil {
		return
	}
	n.bySend[r.Seq] = l
	if name == "tcp.SynAck" {
		l.accepted = cmp.Or(l.accepted, r)
	}
	if from == l.client && n.ends(r) && !p.injected {
		l.clientEnd = cmp.Or(l.clientEnd, r)
	}
	if p.size != "" {
		n.data[r.Seq] = n.transferOf(l, r, &p)
	}
}

// ends reports whether a record sends a FIN or a RST.
func (n *links) ends(send *sim.Record) bool {
	name := n.trace.NameOf(&send.Core)
	return name == "tcp.Fin" || name == "tcp.Rst" || strings.Contains(send.Text[max(0, len(send.Text)-len(", fin, resent)")):], ", fin")
}

// transferOf finds or begins the one that a segment belongs to.
func (n *links) transferOf(l *link, r *sim.Record, p *packet) *transfer {
	key := p.from + p.checksum
	if original := l.bySummary[key]; original != nil && (p.resent || r.Copy > 0) {
		return original
	}
	x := l.latest
	if x == nil || x.sent.Node != r.Node || x.sent.Cause != r.Cause || x.housekeeping && !p.housekeeping() {
		x = &transfer{link: l, text: cmp.Or(p.title, p.size), opaque: p.title == "" || p.title == "TLS", housekeeping: p.housekeeping(), sent: r}
		if r.Node == l.client.node {
			n.addRequest(x)
		} else {
			n.addReply(x)
		}
	}
	l.latest, l.bySummary[key] = x, x
	return x
}

// needsNoReply matches housekeeping that is itself an answer, or the rest of a request.
var needsNoReply = lazyregexp.New(`HTTP/2|PONG|part of a message|Terminate`)

func (n *links) addRequest(x *transfer) {
	l := x.link
	if x.housekeeping && needsNoReply.MatchString(x.text) {
		return
	}
	if in := n.inbound[x.sent.Node]; in != nil && in.arrived.Inc == x.sent.Inc {
		x.serving = in.reply == nil && n.answers(in.link.server) && x.sent.At-in.arrived.At < longestService
	}
	l.requests, l.open = append(l.requests, x), append(l.open, x)
	n.asked[l.server]++
}

// longestService is for how long after a request a node's own requests count as part of serving it.
const longestService = 30e9

// addReply takes what a server sends for the reply to all requests that have reached it.
func (n *links) addReply(x *transfer) {
	l, before := x.link, len(x.link.open)
	routine := x.pings() || x.housekeeping && strings.Contains(x.text, "HTTP/2")
	pushed := strings.HasPrefix(x.text, "(push)") && !strings.Contains(x.text, "; ")
	l.open = slices.DeleteFunc(l.open, func(request *transfer) bool {
		if request.arrived != nil && (request.housekeeping || !routine) && (!pushed || subscribes.MatchString(request.text)) {
			request.reply = x
		}
		return request.reply != nil
	})
	n.answered[l.server] += before - len(l.open)
	if before == 0 && len(l.requests) > 0 && !x.housekeeping && l.latest.sent.At < x.sent.At-lateFloor {
		l.pushes++
	}
}

func (n *links) delivered(r *sim.Record) {
	l := n.bySend[r.Cause]
	if l == nil {
		return
	}
	send, toClient := n.trace.At(r.Cause), r.Node == l.client.node
	if toClient && r.Inc != l.opened.Inc || !toClient && (l.accepted == nil || r.Inc != l.accepted.Inc) {
		return
	}
	if x := n.data[r.Cause]; x != nil && x.arrived == nil {
		x.arrived = r
		if !toClient && !x.housekeeping {
			n.inbound[r.Node] = x
		}
	}
	if toClient && n.ends(send) {
		l.serverEnd = cmp.Or(l.serverEnd, r)
	}
	l.established = l.established || n.trace.NameOf(&send.Core) == "tcp.SynAck"
}

// markDropped finds the connection of a fault's packet. A fault without one has taken all connections between its nodes.
func (n *links) markDropped(f *sim.Struck) {
	if l := n.bySend[f.Send]; l != nil {
		l.dropped = f
		return
	}
	for _, l := range n.all {
		between := slices.Contains(f.Nodes, l.client.node) && slices.Contains(f.Nodes, l.server.node)
		if between && l.accepted != nil && l.accepted.Seq < f.Fault && (l.latest == nil || l.latest.arrived == nil || l.latest.sent.Seq < f.Fault) {
			l.dropped = cmp.Or(l.dropped, f)
		}
	}
}

// answers reports whether a server replies to most requests, unlike the receiver of a one-way stream.
func (n *links) answers(server endpoint) bool {
	const benefitOfDoubt = 4
	return 2*n.answered[server]+benefitOfDoubt >= n.asked[server]
}

// awaited is the oldest request of a link since the latest reply that has arrived, or nil.
func (l *link) awaited() (oldest *transfer) {
	for _, x := range slices.Backward(l.requests) {
		if x.answered() {
			break
		}
		oldest = x
	}
	return oldest
}

// answered reports whether the reply to a request has reached the client.
func (x *transfer) answered() bool { return x.reply != nil && x.reply.arrived != nil }

var subscribes = lazyregexp.New(`(?i)(^\[?|; |/)([ps]?subscribe|sub|listen|watch)\b`)

// subscription is the request after which a link's client expects data without asking, or nil.
func (l *link) subscription() *transfer {
	for _, x := range l.requests {
		if m := subscribes.FindString(x.text); m != "" && !strings.HasSuffix(m, "WATCH") && m != "watch" { // not that of a Redis transaction
			return x
		}
	}
	if l.pushes > 1 {
		return l.requests[len(l.requests)-1]
	}
	return nil
}

// kinds are what the commands of a request have in common with their repetitions: their first words, without identifiers.
func (x *transfer) kinds() (kinds []string) {
	const most = 4 // words
	if x.opaque {
		return []string{"data"}
	}
	for command := range strings.SplitSeq(x.text, "; ") {
		command, _, _ = strings.Cut(strings.TrimLeft(command, "[{"), `{"`)
		var words []string
		for _, w := range wordsOf(command) {
			if (!w.identifier() || w.label == "evalsha") && len(w.text) <= longestWord && len(words) < most {
				words = append(words, w.text)
			}
		}
		if kind := strings.Join(words, " "); kind != "" && !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// verb names a request in a key.
func (x *transfer) verb() string {
	for _, kind := range x.kinds() {
		verb, _, _ := strings.Cut(kind, " ")
		return verb
	}
	return "data"
}

// digest matches a hash or a UUID, which would take the room of the arguments after it.
var digest = lazyregexp.New(`\b([0-9a-f]{8})[0-9a-f-]{20,}\b`)

// quoted names a request in a sentence.
func (x *transfer) quoted() string {
	const longest = 60
	if x.opaque {
		return "a message (" + x.text + ")"
	}
	return "`" + cite(digest.ReplaceAllString(x.plain(), "$1…"), longest) + "`"
}

// cite is the beginning of a text, for the middle of a sentence.
func cite(text string, most int) string { return balanced(phrase.Cut(Quote(text, longestText), most)) }

var heartbeat = lazyregexp.New(`(?i)\bp[io]ng\b`)

// pings reports whether a transfer only shows that its sender lives.
func (x *transfer) pings() bool { return x.housekeeping && heartbeat.MatchString(x.text) }

// plain is the text without the brackets of housekeeping.
func (x *transfer) plain() string {
	if x.housekeeping {
		return x.text[1 : len(x.text)-1]
	}
	return x.text
}
