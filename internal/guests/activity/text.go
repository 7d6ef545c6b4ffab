package activity

import (
	"fmt"
	"slices"
	"strings"

	"distsim/sim"
	"distsim/sim/transcript/phrase"
)

// How many characters are quoted of an event, of a reply, and of the request behind a log line.
const (
	longestQuote   = 135
	longestReply   = 60
	longestRequest = 70
)

// Sentence describes a log line or a message. The note says which request led to the line, and what became of the reply.
func (e *Event) Sentence() (text, note string) {
	m := e.Message
	switch {
	case e.Kind == sim.KindSend:
		if m.stale {
			note = fmt.Sprintf("on a connection from before the restart of %v", e.Peer)
		} else if m.Lost() {
			note = "it is lost"
		} else if m.Arrived != nil {
			note = "it arrives at " + phrase.Seconds(m.Arrived.At)
		}
		return fmt.Sprintf("%v sends to %v: %s", e.Node, e.Peer, quote(m.Text, longestQuote)), note
	case e.Kind == sim.KindDeliver:
		return fmt.Sprintf("%v receives from %v: %s", e.Node, e.Peer, quote(m.Text, longestQuote)), join("; ", m.delay(), m.outcome())
	case m == nil && e.restarted:
		note = "after its restart"
	case m == nil:
	case m.request != nil:
		note = join(", ", fmt.Sprintf("on the reply of %v to %s", m.Sent.Node, quote(m.request.Text, longestRequest)), m.delay())
	default:
		note = join("; ", join(", ", fmt.Sprintf("on %s from %v", quote(m.Text, longestRequest), m.Sent.Node), m.delay()), m.outcome())
	}
	return fmt.Sprintf("%v logs: %s", e.Node, quote(e.Content, longestQuote)), note
}

// delay says when a late message was sent.
func (m *Message) delay() string {
	if !m.late {
		return ""
	}
	return "sent at " + phrase.Seconds(m.Sent.At)
}

// outcome says what became of the reply to a request that has arrived.
func (m *Message) outcome() string {
	r := m.Reply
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
	case r.Arrived == nil:
		fate = "is sent"
	case r.abandoned:
		fate = fmt.Sprintf("arrives after %v has closed the connection", m.Sent.Node)
	case r.Arrived.At-m.Arrived.At > lateFloor:
		fate = "arrives at " + phrase.Seconds(r.Arrived.At)
	}
	if r.opaque {
		return "the reply " + fate
	}
	return "the reply " + fate + ": " + quote(r.Text, longestReply)
}

func quote(text string, most int) string {
	for _, w := range slices.Backward(wordsOf(text)) {
		if len(w.text) > longestWord { // padding, or a blob, must not hide what follows
			text = text[:w.at] + phrase.Cut(w.text, longestWord/4) + text[w.at+len(w.text):]
		}
	}
	return phrase.Cut(strings.Join(strings.Fields(phrase.Printable(text)), " "), most)
}

// join leaves out the empty parts.
func join(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), separator)
}
