package activity

import (
	"fmt"
	"slices"

	"distsim/internal/describe/conns"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// How many characters are quoted of an event, of an error, of a reply, and of the request behind a log line.
const (
	LongestQuote   = 135
	LongestError   = 180
	LongestReply   = 60
	LongestRequest = 70
)

// Sentence describes an event other than an operation. The note says which request led to a line, and what became of
// the reply. A quotation does not cut the words to keep.
func (e *Event) Sentence(keep ...string) (text, note string) {
	m := e.Message
	quoted := func(most int) string { return words.QuoteParts(m.Text, most, keep...) }
	switch {
	case e.Kind == sim.KindHalt:
		text = fmt.Sprintf("%v stops: %s", e.Node, words.Quote(e.Content, LongestError, keep...))
	case e.Kind == sim.KindCrash:
		text = fmt.Sprintf("%v %s", e.Node, e.Content)
	case e.Kind == sim.KindSend:
		text, note = fmt.Sprintf("%v sends to %v: %s", e.Node, e.Peer, quoted(LongestQuote)), fate(m)
	case e.Kind == sim.KindDeliver && m.Request != nil:
		text = fmt.Sprintf("%v receives from %v: %s", e.Node, e.Peer, quoted(LongestError))
	case e.Kind == sim.KindDeliver && m.Abandoned() && !m.ToServer:
		text = fmt.Sprintf("%v has closed its connection to %v, and so does not receive: %s", e.Node, e.Peer, quoted(LongestQuote))
		note = delay(m)
	case e.Kind == sim.KindDeliver:
		text = fmt.Sprintf("%v receives from %v: %s", e.Node, e.Peer, quoted(LongestQuote))
		note = words.Join("; ", delay(m), e.outcome(keep))
	case e.Alarming():
		text, note = fmt.Sprintf("%v logs: %s", e.Node, words.Quote(e.Content, LongestError, keep...)), e.triggerNote(keep)
	default:
		text, note = fmt.Sprintf("%v logs: %s", e.Node, words.Quote(e.Content, LongestQuote, keep...)), e.triggerNote(keep)
	}
	return text, note
}

// triggerNote names the message that led to a log line.
func (e *Event) triggerNote(keep []string) string {
	switch m := e.Message; {
	case m == nil && e.restarted:
		return "its first message since it was started again"
	case m == nil:
		return ""
	case m.Request != nil:
		on := fmt.Sprintf("on the reply of %v to %s", m.Sent.Node, words.QuoteParts(m.Request.Text, LongestRequest, keep...))
		return words.Join(", ", on, delay(m))
	default:
		on := fmt.Sprintf("on %s from %v", words.QuoteParts(m.Text, LongestRequest, keep...), m.Sent.Node)
		return words.Join("; ", words.Join(", ", on, delay(m)), e.outcome(keep))
	}
}

// fate says what became of a message that has not arrived before the violation.
func fate(m *conns.Message) string {
	switch {
	case m.Stale:
		return fmt.Sprintf("%v has lost that connection in a restart by the time it arrives", m.Sent.Peer)
	case m.Lost():
		return "it is lost"
	case m.Arrived != nil:
		return "it arrives at " + phrase.Seconds(m.Arrived.At)
	}
	return ""
}

// delay says when a late message was sent.
func delay(m *conns.Message) string {
	if !m.Late {
		return ""
	}
	return "sent at " + phrase.Seconds(m.Sent.At)
}

// outcome says what became of the reply to a request that has arrived.
func (e *Event) outcome(keep []string) string {
	m, r := e.Message, e.Message.Reply
	switch {
	case m.Unanswered():
		return "no reply"
	case r == nil:
		return ""
	}
	fate := "arrives"
	switch {
	case r.Lost():
		fate = "is lost"
	case slices.ContainsFunc(m.Exchanges, hasLostReply):
		fate = "is partly lost"
	case r.Readable == nil:
		fate = "is sent"
	case r.Abandoned():
		fate = fmt.Sprintf("arrives after %v has closed the connection", m.Sent.Node)
	case heldUp(m) && overtaken(m):
		const text = "arrives at %s, after %v has sent its next request on that connection"
		fate = fmt.Sprintf(text, phrase.Seconds(r.Readable.At), m.Sent.Node)
	case r.Readable.At-m.Arrived.At > conns.LateFloor:
		fate = "arrives at " + phrase.Seconds(r.Readable.At)
	}
	if r.Opaque {
		return "the reply " + fate
	}
	return "the reply " + fate + ": " + words.QuoteParts(m.Answer, LongestReply, keep...)
}

func hasLostReply(x *conns.Exchange) bool {
	return !x.Housekeeping && x.Answered != nil && x.Answered.Lost()
}

// heldUp reports whether the network has made the client of a request wait long for the reply, which it can read.
func heldUp(m *conns.Message) bool {
	return m.Reply.Readable.At-m.Sent.At > conns.LateFloor && (m.Late || m.Reply.Late)
}

// overtaken reports whether the client of a request has sent the next one on its connection much later, but before the reply came.
func overtaken(m *conns.Message) bool {
	later := m.Conn.Messages[slices.Index(m.Conn.Messages, m)+1:]
	i := slices.IndexFunc(later, func(next *conns.Message) bool { return next.ToServer })
	return i >= 0 && later[i].Sent.At-m.Sent.At > conns.LateFloor && !m.AnsweredBefore(later[i].Sent)
}
