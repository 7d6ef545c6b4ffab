package activity

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/guests/words"
	"distsim/sim"
	"distsim/sim/transcript/phrase"
)

// How many characters are quoted of an event, of an error, of a reply, and of the request behind a log line.
const (
	longestQuote   = 135
	longestError   = 180
	longestReply   = 60
	longestRequest = 70
)

// Sentence describes an event other than an operation. The note says which request led to a line, what became of the
// reply, and what [Follow] has found out.
func (e *Event) Sentence() (text, note string) {
	m := e.Message
	switch {
	case e.Kind == sim.KindHalt:
		text = fmt.Sprintf("%v stops: %s", e.Node, words.Quote(e.Content, longestError, e.keep...))
	case e.Kind == sim.KindCrash:
		text = fmt.Sprintf("%v %s", e.Node, e.Content)
	case e.Kind == sim.KindSend:
		text, note = fmt.Sprintf("%v sends to %v: %s", e.Node, e.Peer, e.quote(m.Text, longestQuote)), fate(m)
	case e.Kind == sim.KindDeliver && m.Request != nil:
		text = fmt.Sprintf("%v receives from %v: %s", e.Node, e.Peer, e.quote(m.Text, longestError))
	case e.Kind == sim.KindDeliver && m.Abandoned() && !m.ToServer:
		text = fmt.Sprintf("%v has closed its connection to %v, and so does not receive: %s", e.Node, e.Peer, e.quote(m.Text, longestQuote))
		note = delay(m)
	case e.Kind == sim.KindDeliver:
		text, note = fmt.Sprintf("%v receives from %v: %s", e.Node, e.Peer, e.quote(m.Text, longestQuote)), join("; ", delay(m), e.outcome())
	case e.alarming():
		text, note = fmt.Sprintf("%v logs: %s", e.Node, words.Quote(e.Content, longestError, e.keep...)), e.occasion()
	default:
		text, note = fmt.Sprintf("%v logs: %s", e.Node, words.Quote(e.Content, longestQuote, e.keep...)), e.occasion()
	}
	if e.repeats != "" && e.Kind == sim.KindLog && len(text)+len(note) > longestError {
		note = ""
	}
	return text, join("; ", note, e.Remark())
}

// Remark is what [Follow] has found out about an event.
func (e *Event) Remark() string { return join("; ", e.note, e.repeats) }

func (e *Event) quote(text string, most int) string { return words.QuoteParts(text, most, e.keep...) }

// occasion names the message that led to a log line.
func (e *Event) occasion() string {
	switch m := e.Message; {
	case m == nil && e.restarted:
		return "after its restart"
	case m == nil:
		return ""
	case m.Request != nil:
		return join(", ", fmt.Sprintf("on the reply of %v to %s", m.Sent.Node, e.quote(m.Request.Text, longestRequest)), delay(m))
	default:
		return join("; ", join(", ", fmt.Sprintf("on %s from %v", e.quote(m.Text, longestRequest), m.Sent.Node), delay(m)), e.outcome())
	}
}

// fate says what became of a message that has not arrived before the violation.
func fate(m *Message) string {
	switch {
	case m.Stale:
		return fmt.Sprintf("on a connection from before the restart of %v", m.Sent.Peer)
	case m.Lost():
		return "it is lost"
	case m.Arrived != nil:
		return "it arrives at " + phrase.Seconds(m.Arrived.At)
	}
	return ""
}

// delay says when a late message was sent.
func delay(m *Message) string {
	if !m.Late {
		return ""
	}
	return "sent at " + phrase.Seconds(m.Sent.At)
}

// outcome says what became of the reply to a request that has arrived.
func (e *Event) outcome() string {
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
	case r.Readable == nil:
		fate = "is sent"
	case r.Abandoned():
		fate = fmt.Sprintf("arrives after %v has closed the connection", m.Sent.Node)
	case r.Readable.At-m.Sent.At > lateFloor && (m.Late || r.Late) && overtaken(m):
		fate = fmt.Sprintf("arrives at %s, after %v has sent its next request on that connection", phrase.Seconds(r.Readable.At), m.Sent.Node)
	case r.Readable.At-m.Arrived.At > lateFloor:
		fate = "arrives at " + phrase.Seconds(r.Readable.At)
	}
	if r.Opaque {
		return "the reply " + fate
	}
	return "the reply " + fate + ": " + e.quote(m.Answer, longestReply)
}

// overtaken reports whether the client of a request has sent the next one on its connection much later, but before the reply came.
func overtaken(m *Message) bool {
	later := m.Conn.Messages[slices.Index(m.Conn.Messages, m)+1:]
	i := slices.IndexFunc(later, func(next *Message) bool { return next.ToServer })
	return i >= 0 && later[i].Sent.At-m.Sent.At > lateFloor && !m.AnsweredBefore(later[i].Sent)
}

// join leaves out the empty parts.
func join(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), separator)
}
