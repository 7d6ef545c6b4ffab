package conns

import (
	"cmp"
	"slices"

	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/words"
)

// pair gives each request its reply, by the numbers of their parts.
func (c *Conn) pair() {
	if c.Unpaired || c.Opened == nil || !c.ensureNumbers() {
		c.Unpaired = true
		return
	}
	c.exchanges = map[int]*Exchange{}
	for _, m := range c.Messages {
		for _, part := range m.parts {
			switch x := c.exchanges[part.Number]; {
			case part.Cancels:
				if x != nil {
					x.Withdrawn, x.withdrawal = true, m.Sent
				}
			case part.Role == guests.Request && x == nil:
				x = &Exchange{Text: part.Text, Asked: m, Housekeeping: part.Housekeeping, Lock: part.Lock}
				c.exchanges[part.Number], m.Exchanges = x, append(m.Exchanges, x)
			case part.Role == guests.Request && x.Asked == m:
				x.Text = c.joined(x.Text, part)
			case part.Role == guests.Request && c.Protocol == guests.HTTP2:
				m.Stream = x
			case part.Role == guests.Reply && x != nil:
				c.answer(x, m, part)
			}
		}
	}
	for _, m := range c.Messages {
		m.collectAnswers()
	}
}

// findSequels gives each unnumbered request its Sequel.
func (c *Conn) findSequels() {
	ofServer := map[*Exchange][]*Message{} // by their streams; nil: all
	for _, m := range c.Messages {
		if m.ToServer {
			continue
		}
		ofServer[nil] = append(ofServer[nil], m)
		for _, part := range m.parts {
			if x := c.exchanges[part.Number]; x != nil {
				ofServer[x] = append(ofServer[x], m)
			}
		}
	}
	for i, m := range c.Messages {
		if !m.ToServer || !m.Unnumbered() || m.Arrived == nil {
			continue
		}
		later := ofServer[m.Stream]
		next, _ := slices.BinarySearchFunc(later, m.Arrived.Seq, func(x *Message, seq uint64) int { return cmp.Compare(x.Sent.Seq, seq) })
		if next < len(later) {
			alone := i == 0 || !c.Messages[i-1].ToServer
			m.Sequel, m.InTurn = later[next], alone && c.Messages[i+1] == later[next]
		}
	}
}

// ensureNumbers numbers the messages in turns, unless the decoder has numbered them. It reports whether the numbers are safe.
func (c *Conn) ensureNumbers() bool {
	decoded := !c.switched && slices.ContainsFunc(c.Messages, func(m *Message) bool { return len(m.parts) > 0 })
	return decoded || c.numberInTurns()
}

// answer enters a reply, or a piece of one. What later messages add to a body or a stream is no reply of its own.
func (c *Conn) answer(x *Exchange, m *Message, part guests.Part) {
	x.Failed = x.Failed || part.Failed
	if part.Continues && x.Answered != nil && x.Answered != m && !part.Failed {
		return
	}
	x.Answer = c.joined(x.Answer, part)
	x.Answered = cmp.Or(x.Answered, m)
	x.Asked.Reply, m.Request = cmp.Or(x.Asked.Reply, m), cmp.Or(m.Request, x.Asked)
	if len(m.Exchanges) == 0 || m.Exchanges[len(m.Exchanges)-1] != x {
		m.Exchanges = append(m.Exchanges, x)
	}
}

// joined adds the text of a part to that of the earlier ones with its number.
func (c *Conn) joined(text string, part guests.Part) string {
	switch {
	case text == "":
		return part.Text
	case part.Text == "" || len(text) > words.LongestText:
		return text
	case part.Continues && isHTTP(c.Protocol):
		return continued(text, part.Text)
	}
	return text + "; " + part.Text
}

// collectAnswers fills in the Answer of a request. PostgreSQL's housekeeping is told only if there is nothing else.
func (m *Message) collectAnswers() {
	for _, x := range m.Exchanges {
		hidden := x.Housekeeping && !m.Housekeeping && m.Conn.Protocol == guests.Postgres && !x.Failed
		if m.ToServer && !hidden {
			m.Answer = m.Conn.joined(m.Answer, guests.Part{Text: x.Answer})
		}
	}
}

// refusal begins a reply of an unknown protocol that reads as an error.
var refusal = lazyregexp.New(`^(\(error\)|(ERROR|FATAL|PANIC)\b|-?ERR\b|[45]\d\d [A-Z])`)

// numberInTurns gives parts to the messages of a protocol that the decoder cannot pair. That is safe while there is one
// request at a time, and for lines that all of the connection shows to be answered in order. It reports whether either is so.
func (c *Conn) numberInTurns() bool {
	if whole := c.number(func(m *Message) []string { return []string{m.Text} }); !whole.overlaps {
		return true
	}
	lines := c.number(func(m *Message) []string { return words.Split(m.Text) })
	arrived := func(m *Message) bool { return m.Arrived != nil }
	return !lines.surplus && !slices.ContainsFunc(lines.open, arrived) && !c.repliesMayNameRequests()
}

// turns is what has come of numbering the parts of a connection in order.
type turns struct {
	open     []*Message // one for each request without a reply
	overlaps bool       // a request was sent before the reply to an earlier one
	surplus  bool       // the server has sent something that it did not owe
}

func (c *Conn) number(textsOf func(*Message) []string) (t turns) {
	answered := 0
	for _, m := range c.Messages {
		m.parts = nil
		if m.Housekeeping {
			continue
		}
		t.overlaps = t.overlaps || m.ToServer && len(t.open) > 0
		for _, text := range textsOf(m) {
			switch {
			case m.ToServer:
				t.open = append(t.open, m)
				m.parts = append(m.parts, guests.Part{Role: guests.Request, Number: answered + len(t.open), Text: text})
			case len(t.open) > 0 && precedes(t.open[0].Arrived, m.Sent):
				t.open, answered = t.open[1:], answered+1
				m.parts = append(m.parts, guests.Part{Role: guests.Reply, Number: answered, Text: text, Failed: refusal.MatchString(text)})
			default:
				t.surplus = true
			}
		}
	}
	return t
}

// repliesMayNameRequests reports whether a reply is unreadable, or has a word of a request. They may then come in any order.
//
//	1.0s  n1 sends charge a, and then charge b
//	1.1s  n2 sends b, and then a
func (c *Conn) repliesMayNameRequests() bool {
	asked := map[string]bool{}
	for _, m := range c.Messages {
		for _, w := range words.Of(m.Text) {
			asked[w.Text] = asked[w.Text] || m.ToServer
		}
	}
	return slices.ContainsFunc(c.Messages, func(m *Message) bool {
		echoes := !m.ToServer && slices.ContainsFunc(words.Of(m.Text), func(w words.Word) bool { return asked[w.Text] })
		return echoes || m.Opaque || words.OnlyBytes(m.Text)
	})
}
