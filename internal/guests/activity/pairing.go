package activity

import (
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
	"distsim/sim"
)

// A dialect says how the replies on a connection follow its requests.
type dialect int

const (
	unknown  dialect = iota // a reply is matched only while there is one request at a time
	redis                   // one reply for each command, in order
	postgres                // one result for each statement, in order, until one fails
	http1                   // one response for each request, in order
	lines                   // one line for each line, in order; assumed only if all of the connection bears it out
)

var (
	redisStart = lazyregexp.New(`(?i)^(hello|auth|ping|client|info|select|cluster|sentinel|role|command|config|script|multi|watch|eval|evalsha|fcall|` +
		`m?get|m?set|setnx|p?setex|del|exists|incr|incrby|decr|p?expire|publish|[ps]?subscribe|b?[lr](push|pop|move|poplpush)|h(m?get|m?set|getall)|[szx]add|xread|xreadgroup|xgroup)( |;|$)`)
	httpStart = lazyregexp.New(`^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) (/|http)`)

	// After these requests, the server sends without being asked.
	streamStart = lazyregexp.New(`(?i)^(p?sync|monitor|start_replication|copy)\b`)

	// What a server sends besides replies, and the confirmations of a subscription.
	unasked    = lazyregexp.New(`^(\(push\) |\("?[ps]?message"?,|NOTIFY |(NOTICE|WARNING|INFO|LOG|DEBUG)\b.{0,8}:|rows: |…)`)
	subscribed = lazyregexp.New(`^(\(push\) |\()"?[ps]?(un)?subscribe"?,`)

	// failure begins a reply that refuses its request.
	failure = lazyregexp.New(`^\[?(\(error\)|(ERROR|FATAL|PANIC)\b|-?ERR\b|[45]\d\d [A-Z]|gRPC status [^O])`)
)

func (c *connection) dialect() dialect {
	i := slices.IndexFunc(c.messages, func(m *Message) bool { return m.toServer })
	if i < 0 || c.multiplexed {
		return unknown
	}
	switch first := c.messages[i]; {
	case strings.HasPrefix(first.Text, "[PostgreSQL"):
		return postgres
	case httpStart.MatchString(first.Text):
		return http1
	case redisStart.MatchString(first.parts()[0]):
		return redis
	}
	return unknown
}

// parts are the commands, statements or replies of a message, as far as its text shows them.
func (m *Message) parts() []string { return split(unbracketed(m.Text, m.housekeeping)) }

// split cuts a text at each "; " outside of quotes. Only a quote that begins a word counts: within one, as in JSON
// without blanks, a cut may have taken its partner.
func split(text string) (parts []string) {
	start := 0
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case (c == '"' || c == '\'') && (i == 0 || strings.IndexByte(" (=", text[i-1]) >= 0):
			i = closingQuote(text, i)
		case strings.HasPrefix(text[i:], "; "):
			parts, start = append(parts, text[start:i]), i+len("; ")
		}
	}
	return append(parts, text[start:])
}

// closingQuote is the place of the partner of a quote, or the length of the text. A doubled quote stands for itself.
func closingQuote(text string, opening int) int {
	for i := opening + 1; i < len(text); i++ {
		if text[i] != text[opening] {
			continue
		}
		if i+1 == len(text) || text[i+1] != text[opening] {
			return i
		}
		i++
	}
	return len(text)
}

// cutShort reports whether the text of a message may lack some of its parts.
func (m *Message) cutShort() bool {
	const nearTheLimit = 250
	return len(m.Text) > nearTheLimit && strings.HasSuffix(unbracketed(m.Text, m.housekeeping), "…") || len(m.Text) > longestText
}

// Answer is the part of Reply that is for this request.
func (m *Message) Answer() string { return m.answer }

// failed reports whether a request has got an error for a reply.
func (m *Message) failed() bool {
	return m.Reply != nil && slices.ContainsFunc(split(m.answer), failure.MatchString)
}

// A debt is a request, and how many replies it still lacks.
type debt struct {
	*Message
	replies int
}

// A pairing matches the replies on one connection with its requests.
type pairing struct {
	dialect
	open       []debt
	overlapped bool // a request was sent before the reply to an earlier one
	surplus    bool // there were more replies than requests, so they are not what they seem
}

// pair gives each request its reply, or else marks the connection as shared.
func (c *connection) pair() {
	p := c.pairAs(c.dialect())
	if p.dialect == unknown && p.overlapped && !c.multiplexed {
		p = c.pairAs(lines)
		p.surplus = p.surplus || !c.takesTurns(p)
	}
	c.shared = c.shared || p.overlapped && (p.dialect == unknown || p.surplus) || p.dialect == lines && p.surplus
	for _, m := range c.messages {
		if c.shared {
			m.Reply, m.request, m.answer, m.answers = nil, nil, "", nil
		}
		if m.toServer && !m.housekeeping {
			c.unanswered = m
		}
	}
	if c.unanswered != nil && c.unanswered.Reply != nil {
		c.unanswered = nil
	}
}

func (c *connection) pairAs(d dialect) *pairing {
	p, streaming := &pairing{dialect: d}, false
	for _, m := range c.messages {
		m.Reply, m.request, m.answer, m.answers, m.unpaired = nil, nil, "", nil, streaming
		switch {
		case c.shared || streaming:
		case m.toServer:
			p.ask(m)
		default:
			p.reply(m)
			streaming = (d == redis || d == postgres) && m.request != nil && streamStart.MatchString(m.request.Text)
		}
	}
	return p
}

// takesTurns reports whether the replies of an unknown protocol can only be meant in order: each request that has
// arrived has one, and none has a word that might tell which request it is for.
func (c *connection) takesTurns(p *pairing) bool {
	asked := map[string]bool{}
	for _, m := range c.messages {
		for _, w := range wordsOf(m.Text) {
			asked[w.text] = asked[w.text] || m.toServer
		}
	}
	return !slices.ContainsFunc(p.open, func(d debt) bool { return d.Arrived != nil }) && !slices.ContainsFunc(c.messages, func(m *Message) bool {
		return m.opaque || onlyBytes.MatchString(m.Text) || !m.toServer && slices.ContainsFunc(wordsOf(m.Text), func(w word) bool { return asked[w.text] })
	})
}

// countsParts reports whether each part of a message is a request or a reply of its own.
func (p *pairing) countsParts(m *Message) bool {
	return p.dialect == redis || p.dialect == lines || p.dialect == postgres && !m.housekeeping
}

func (p *pairing) ask(m *Message) {
	if m.Text == "cancel request" || m.housekeeping && (p.dialect == unknown || strings.HasSuffix(m.Text, "Terminate]")) {
		m.unpaired = true
		return
	}
	d := debt{m, 1}
	if p.countsParts(m) {
		d.replies = len(m.parts())
	}
	if p.dialect == postgres { // neither all statements nor all housekeeping get a result of their own
		p.open = slices.DeleteFunc(p.open, func(d debt) bool {
			d.unpaired = d.housekeeping
			return d.housekeeping || d.Reply != nil
		})
	}
	p.overlapped = p.overlapped || len(p.open) > 0
	p.open = append(p.open, d)
}

func (p *pairing) reply(m *Message) {
	switch {
	case m.housekeeping && (p.dialect == unknown || p.dialect == postgres && (len(p.open) == 0 || !p.open[0].housekeeping)):
	case p.dialect == http1 && strings.HasPrefix(m.Text, "…"):
	case p.countsParts(m):
		p.replyInParts(m)
	case p.due(m) > 0:
		p.settle(m, m.Text)
	}
}

// due counts the replies that the server owes when it sends a message.
func (p *pairing) due(m *Message) (n int) {
	const plenty = 1024 // more than a text shows
	for _, d := range p.open {
		if n > plenty || d.Arrived == nil || d.Arrived.Seq > m.Sent.Seq {
			break
		}
		n += d.replies
	}
	return n
}

// replyInParts hands out the parts of a message in order. Where a text is cut, the count is not certain: a request then
// takes the parts that are left over, and those that a reply may have answered out of sight are given up.
func (p *pairing) replyInParts(m *Message) {
	parts := m.parts()
	for i, part := range parts {
		confirms := subscribed.MatchString(part)
		switch {
		case confirms && (p.due(m) == 0 || !strings.Contains(strings.ToLower(p.open[0].Text), "subscribe")):
		case !confirms && unasked.MatchString(part):
		case p.due(m) == 0:
			p.surplus = p.surplus || p.dialect != postgres && !slices.ContainsFunc(m.answers, (*Message).cutShort)
			if n := len(m.answers); n > 0 {
				m.answers[n-1].answer += "; " + part
			}
		default:
			if first := &p.open[0]; first.cutShort() {
				first.replies += max(countReplies(parts[i:])-p.due(m), 0)
			} else if p.dialect == postgres && failure.MatchString(part) {
				first.replies = 1
			}
			p.settle(m, part)
		}
	}
	for m.cutShort() && m.request != nil && p.due(m) > 0 {
		p.open[0].unpaired, p.open = true, p.open[1:]
	}
}

// countReplies leaves out what a server sends unasked.
func countReplies(parts []string) (n int) {
	for _, part := range parts {
		n += points(1, !unasked.MatchString(part))
	}
	return n
}

// settle gives a part of a message to the oldest open request.
func (p *pairing) settle(m *Message, part string) {
	d := &p.open[0]
	if d.Reply == nil {
		d.Reply = m
	}
	if m.request == nil {
		m.request = d.Message
	}
	if !slices.Contains(m.answers, d.Message) {
		m.answers = append(m.answers, d.Message)
	}
	if len(d.answer) < longestText {
		d.answer = join("; ", d.answer, part)
	}
	d.replies--
	if d.replies == 0 {
		p.open = p.open[1:]
	}
}

// Packet quotes the message that a packet begins, and the first request that it replies to. Either is "" if there is none.
func Packet(events []*Event, sent *sim.Record, keep ...string) (text, request string) {
	seen := map[*connection]bool{}
	for _, e := range events {
		if !e.IsMessage() || seen[e.Message.conn] {
			continue
		}
		seen[e.Message.conn] = true
		for _, m := range e.Message.conn.messages {
			if m.Sent.Seq != sent.Seq || m.opaque {
				continue
			}
			if m.request != nil {
				request = Quote(m.request.Text, longestRequest, keep...)
			}
			return Quote(m.Text, longestRequest, keep...), request
		}
	}
	return "", ""
}
