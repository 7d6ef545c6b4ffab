// Package activity reads the trace of a run with guests as their users think of it: as operations, log lines, and
// requests with their replies. Stories follow a violation through those events, and the ranking compares them between runs.
package activity

import (
	"slices"
	"strings"

	"distsim/internal/guests/guesttrace"
	"distsim/internal/guests/words"
	"distsim/sim"
)

// An Event is a log line with those that continue it, the end of an operation, or a message other than a reply, which
// belongs to its request. [Follow] also returns the ends of processes, and replies that were misread.
type Event struct {
	*sim.Record          // of a message, its arrival; or its sending, if it does not arrive in time
	Content     string   // the line without its timestamp, the operation with its result, or the message with its reply
	Message     *Message // of a log line, the request or reply that led to it; nil if that is not known
	Shape       string   // Content with its numbers masked

	Routine   bool // every boot logs it, it is an error of the start-up before any fault, or it is binary data
	Decisive  bool // Follow has found that a result was read from it, that it came twice, or that its reply came too early
	LastOfID  bool // it is the last log line with the id of the violation
	Forgotten bool // that reply confirmed an operation of the violation, so its change is lost

	terms     []words.Word
	entry     *entry   // of a log line
	restarted bool     // it is the first log line of an incarnation other than the first
	note      string   // what Follow has found out about it
	repeats   string   // how often it happens, if it stands for others
	keep      []string // words that a quote must not cut
}

// Of lists the events of a trace up to a record, in order.
func Of(t *sim.Trace, end uint64) []*Event {
	all, net := read(t, end)
	markRoutine(t, net, all)
	return all
}

// read is Of before the routine lines are marked.
func read(t *sim.Trace, end uint64) (all []*Event, net *traffic) {
	net = trafficOf(t, end)
	serving, printing := map[sim.NodeID][]*Message{}, map[sim.NodeID]*entry{}
	idle := map[*Event]bool{} // lines that a node logs without any request
	records := t.Records()
	for i := range min(end, uint64(len(records))) {
		r := &records[i]
		switch m := net.at[r.Seq]; {
		case m != nil && m.Request == nil && worthListing(m):
			all = append(all, &Event{Record: r, Content: join(" → ", m.Text, m.Answer), Message: m})
			if r.Kind == sim.KindDeliver && m.Asks() {
				serving[r.Node] = append(serving[r.Node], m)
			}
		case r.Kind == sim.KindReturn:
			_, call, _ := strings.Cut(r.Text, " ")
			call, _ = guesttrace.CutError(call)
			all = append(all, &Event{Record: r, Content: call})
		case !Printed(r) || strings.TrimSpace(r.Text) == "":
		case printing[r.Node].takes(r):
			printing[r.Node].add(r)
		default:
			previous := printing[r.Node]
			e := &Event{Record: r, Content: guesttrace.Message(r.Text), entry: &entry{}, restarted: r.Inc > 1 && (previous == nil || previous.last.Inc < r.Inc)}
			e.entry.add(r)
			printing[r.Node] = e.entry
			serving[r.Node] = slices.DeleteFunc(serving[r.Node], func(m *Message) bool { return overBefore(m, r) })
			e.Message = occasion(t, e, net.trigger(r), serving[r.Node])
			all, idle[e] = append(all, e), e.Message == nil && len(serving[r.Node]) == 0
		}
	}
	background := map[line]bool{}
	for _, e := range all {
		e.describe()
		background[line{e.Node, e.Shape}] = background[line{e.Node, e.Shape}] || idle[e]
	}
	for _, e := range all {
		if e.Kind == sim.KindLog && background[line{e.Node, e.Shape}] {
			e.Message = net.trigger(e.Record)
		}
	}
	return all, net
}

// describe completes an event that has its content.
func (e *Event) describe() {
	if e.entry != nil {
		e.Content = e.entry.String()
	}
	e.terms = words.Of(e.Content)
	e.Shape = words.Shape(e.Content, e.terms)
	e.Routine = e.Kind == sim.KindLog && (words.Binary(e.Content[:min(len(e.Content), words.LongestText)]) || strings.Contains(e.Content, "is not supported in a guest"))
	if m := e.Message; e.IsMessage() && words.Binary(m.Text) && (m.Answer == "" || words.Binary(m.Answer)) {
		e.Routine = true
	}
	if e.IsMessage() && e.Message.Opaque { // a size names nothing
		e.terms, e.Routine = nil, true
	}
}

// worthListing reports whether a message is more than housekeeping that went well.
func worthListing(m *Message) bool {
	gotMore := m.Reply != nil && !m.Reply.Housekeeping
	return !m.Housekeeping || m.Asks() && (m.Disturbed() || gotMore)
}

// trigger is the message that began the step of a record, unless that is housekeeping.
func (n *traffic) trigger(r *sim.Record) *Message {
	if m := n.at[r.Cause]; m != nil && !m.Housekeeping {
		return m
	}
	return nil
}

// Printed reports whether a record is a node's own log line, and not the note of a stall, a kill or a test command.
func Printed(r *sim.Record) bool {
	_, stalls := guesttrace.DelayOf(r)
	return r.Kind == sim.KindLog && !stalls && !strings.HasPrefix(r.Text, guesttrace.Killed) && !guesttrace.IsCommandNote(r)
}

// IsMessage reports whether the event is a message itself.
func (e *Event) IsMessage() bool { return e.Kind == sim.KindSend || e.Kind == sim.KindDeliver }

// Identifiers are the words of the event that have a digit.
func (e *Event) Identifiers() (ids []string) {
	for _, w := range e.terms {
		if w.Identifier() {
			ids = append(ids, w.Text)
		}
	}
	return ids
}

// Exact is equal for two events only if one repeats the other. The text of a message may leave out what differs.
func (e *Event) Exact() string {
	if e.IsMessage() {
		return e.Message.Checksums
	}
	return e.Content
}

// Mentions reports whether the event has an identifier of another.
func (e *Event) Mentions(other *Event) bool { return words.Shared(other.terms, e.terms) > 0 }

// mostOpen is how many of a node's open requests are considered for a log line: the latest.
const mostOpen = 32

// occasion is the message that led to a log line, given the one that began its step and the requests that its node has
// yet to answer. A trace does not show goroutines, so this is an inference: from the identifiers that the two share, or else
// from the steps between them. If several requests fit equally well, there is none.
func occasion(t *sim.Trace, line *Event, trigger *Message, open []*Message) *Message {
	open = open[max(0, len(open)-mostOpen):]
	var best *Message
	most, terms := 0, words.Of(line.Content)
	for _, m := range open {
		fit := 2 * words.Shared(terms, m.Words)
		if m.Reply != nil && m.Reply.Sent.Cause == line.Cause {
			fit += 1 + words.Shared(terms, m.Reply.Words)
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
