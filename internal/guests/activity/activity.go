// Package activity reads the trace of a run with guests as their users think of it: as operations, log lines, and
// requests with their replies. Stories follow a violation through those events, and the ranking compares them between runs.
package activity

import (
	"slices"
	"strings"

	"distsim/internal/guests/guesttrace"
	"distsim/sim"
)

// An Event is a log line, the end of an operation, or a message other than a reply, which belongs to its request.
type Event struct {
	*sim.Record          // of a message, its arrival; or its sending, if it does not arrive in time
	Content     string   // the line without its timestamp, the operation with its result, or the message with its reply
	Message     *Message // of a log line, the request or reply that led to it; nil if that is not known
	Shape       string   // Content with its numbers masked

	words     []word
	restarted bool // it is the first log line of an incarnation other than the first
}

// Of lists the events of a trace up to a record, in order.
func Of(t *sim.Trace, end uint64) []*Event {
	var all []*Event
	net := trafficOf(t, end)
	serving, printing := map[sim.NodeID][]*Message{}, map[sim.NodeID]uint32{}
	background := map[line]bool{} // shapes of lines that a node also logs without any request
	records := t.Records()
	for i := range min(end, uint64(len(records))) {
		r := &records[i]
		switch m := net.at[r.Seq]; {
		case m != nil && m.request == nil:
			e := &Event{Record: r, Content: m.Text, Message: m}
			if m.Reply != nil {
				e.Content += " → " + m.Reply.Text
			}
			if all = append(all, e); r.Kind == sim.KindDeliver && m.toServer && !m.conn.shared {
				serving[r.Node] = append(serving[r.Node], m)
			}
		case r.Kind == sim.KindReturn:
			_, call, _ := strings.Cut(r.Text, " ")
			call, _ = guesttrace.CutError(call)
			all = append(all, &Event{Record: r, Content: call})
		case Printed(r) && strings.TrimSpace(r.Text) != "":
			e := &Event{Record: r, Content: guesttrace.Message(r.Text), restarted: r.Inc > max(printing[r.Node], 1)}
			printing[r.Node] = r.Inc
			serving[r.Node] = slices.DeleteFunc(serving[r.Node], func(m *Message) bool { return m.overBefore(r) })
			e.Message = occasion(t, e, net.at[r.Cause], serving[r.Node])
			if all = append(all, e); e.Message == nil && len(serving[r.Node]) == 0 {
				background[line{r.Node, shapeOf(e.Content, wordsOf(e.Content))}] = true
			}
		}
	}
	for _, e := range all {
		e.words = wordsOf(e.Content)
		e.Shape = shapeOf(e.Content, e.words)
		if e.IsMessage() && e.Message.opaque { // a size names nothing
			e.words = nil
		}
		if e.Kind == sim.KindLog && background[line{e.Node, e.Shape}] {
			e.Message = net.at[e.Cause]
		}
	}
	return all
}

// Printed reports whether a record is a node's own log line, and not the note of a stall or a kill.
func Printed(r *sim.Record) bool {
	_, stalls := guesttrace.DelayOf(r)
	return r.Kind == sim.KindLog && !stalls && !strings.HasPrefix(r.Text, guesttrace.Killed)
}

// IsMessage reports whether the event is a message itself.
func (e *Event) IsMessage() bool { return e.Kind == sim.KindSend || e.Kind == sim.KindDeliver }

// Identifiers are the words of the event that have a digit.
func (e *Event) Identifiers() (ids []string) {
	for _, w := range e.words {
		if w.identifier() {
			ids = append(ids, w.text)
		}
	}
	return ids
}

// Exact is equal for two events only if one repeats the other. The text of a message may leave out what differs.
func (e *Event) Exact() string {
	if e.IsMessage() {
		return e.Message.checksums
	}
	return e.Content
}

// Mentions reports whether the event has an identifier of another.
func (e *Event) Mentions(other *Event) bool { return shared(other.words, e.words) > 0 }

// mostOpen is how many of a node's open requests are considered for a log line: the latest.
const mostOpen = 32

// occasion is the message that led to a log line, given the one that began its step and the requests that its node has
// yet to answer. A trace does not show goroutines, so this is an inference: from the identifiers that the two share, or else
// from the steps between them. If several requests fit equally well, there is none.
func occasion(t *sim.Trace, line *Event, trigger *Message, open []*Message) *Message {
	open = open[max(0, len(open)-mostOpen):]
	var best *Message
	most, words := 0, wordsOf(line.Content)
	for _, m := range open {
		fit := 2 * shared(words, m.words)
		if m.Reply != nil && m.Reply.Sent.Cause == line.Cause {
			fit += 1 + shared(words, m.Reply.words)
		} else if m == trigger || len(open) == 1 && descends(t, line.Record, m.Arrived) {
			fit++
		}
		if fit > most {
			best, most = m, fit
		} else if fit == most {
			best = nil
		}
	}
	if most == 0 {
		return trigger
	}
	return best
}

// descends reports whether a chain of causes without a timer leads from one record to a later one.
func descends(t *sim.Trace, r, from *sim.Record) bool {
	const longest = 200
	for n := 0; n < longest && r != nil && r.Seq > from.Seq && r.Kind != sim.KindTimer; n++ {
		r = t.At(r.Cause)
	}
	return r != nil && r.Seq == from.Seq
}
