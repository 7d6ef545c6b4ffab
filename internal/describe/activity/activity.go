package activity

import (
	"slices"
	"strings"

	"distsim/internal/describe/conns"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/text/words"
	"distsim/sim"
)

// An Event is a log line with those that continue it, the end of an operation, or a message other than a reply, which
// belongs to its request.
type Event struct {
	*sim.Record                // of a message, its arrival; or its sending, if it does not arrive in time
	Content     string         // the line without its timestamp, the operation with its result, or the message with its reply
	Message     *conns.Message // of a log line, the request or reply that led to it; nil if that is not known
	Words       []words.Word   // of Content, unless that is opaque
	Shape       string         // Content with its numbers masked
	Routine     bool           // every boot logs it, it is an error of the start-up before any fault, or it is binary data

	entry     *Entry // of a log line
	restarted bool   // it is the first log line of an incarnation other than the first
}

// EventAt makes an event of a record that [Of] does not list, such as a crash.
func EventAt(r *sim.Record, content string) *Event {
	e := &Event{Record: r, Content: content}
	e.describe()
	return e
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
	serving, printing := map[sim.NodeID][]*conns.Message{}, map[sim.NodeID]*Entry{}
	idle := map[*Event]bool{} // lines that a node logs without any request
	records := t.Records()
	for i := range min(end, uint64(len(records))) {
		r := &records[i]
		switch m := net.at[r.Seq]; {
		case m != nil && m.Request == nil && worthListing(m):
			all = append(all, &Event{Record: r, Content: words.Join(" → ", m.Text, m.Answer), Message: m})
			if r.Kind == sim.KindDeliver && m.Asks() {
				serving[r.Node] = append(serving[r.Node], m)
			}
		case r.Kind == sim.KindReturn:
			_, call, _ := strings.Cut(r.Text, " ")
			call, _ = guesttrace.CutError(call)
			all = append(all, &Event{Record: r, Content: call})
		case !Printed(r) || strings.TrimSpace(r.Text) == "":
		case printing[r.Node].Takes(r):
			printing[r.Node].Add(r)
		default:
			previous := printing[r.Node]
			e := &Event{Record: r, Content: guesttrace.Message(r.Text), entry: &Entry{}}
			e.restarted = r.Inc > 1 && (previous == nil || previous.Last.Inc < r.Inc)
			e.entry.Add(r)
			printing[r.Node] = e.entry
			serving[r.Node] = slices.DeleteFunc(serving[r.Node], func(m *conns.Message) bool { return overBefore(m, r) })
			e.Message = inferTrigger(t, e, net.trigger(r), serving[r.Node])
			all, idle[e] = append(all, e), e.Message == nil && len(serving[r.Node]) == 0
		}
	}
	for _, e := range all {
		e.describe()
	}
	net.detachBackgroundLines(all, idle)
	return all, net
}

// describe completes an event that has its content.
func (e *Event) describe() {
	if e.entry != nil {
		e.Content = e.entry.String()
	}
	e.Words = words.Of(e.Content)
	e.Shape = words.Shape(e.Content, e.Words)
	switch {
	case e.Kind == sim.KindLog:
		e.Routine = isNoise(e.Content)
	case e.IsMessage() && e.Message.Opaque: // a size names nothing
		e.Words, e.Routine = nil, true
	case e.IsMessage():
		e.Routine = isUnreadable(e.Message)
	}
}

// isNoise reports whether a log line is binary data, or the simulator's own warning of something that it lacks.
func isNoise(text string) bool {
	return words.Binary(text[:min(len(text), words.LongestText)]) || strings.Contains(text, "is not supported in a guest")
}

// isUnreadable reports whether a message is binary data, and so is its reply if it has one.
func isUnreadable(m *conns.Message) bool {
	return words.Binary(m.Text) && (m.Answer == "" || words.Binary(m.Answer))
}

// worthListing reports whether a message is more than housekeeping that went well. This one is:
//
//	1.0s  n1 sends [client setinfo a]
//	4.0s  its reply arrives, and n1 takes it for that to its next command
func worthListing(m *conns.Message) bool {
	if !m.Housekeeping {
		return true
	}
	gotMore := m.Reply != nil && !m.Reply.Housekeeping
	return m.Asks() && (m.Disturbed() || gotMore)
}

// Printed reports whether a record is a node's own log line, and not the note of a stall, a kill or a test command.
func Printed(r *sim.Record) bool {
	_, stalls := guesttrace.DelayOf(r)
	return r.Kind == sim.KindLog && !stalls && !strings.HasPrefix(r.Text, guesttrace.Killed) && !guesttrace.IsCommandNote(r) && !guesttrace.IsNameNote(r)
}

// IsMessage reports whether the event is a message itself.
func (e *Event) IsMessage() bool { return e.Kind == sim.KindSend || e.Kind == sim.KindDeliver }

// Identifiers are the words of the event that have a digit.
func (e *Event) Identifiers() (ids []string) {
	for _, w := range e.Words {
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
func (e *Event) Mentions(other *Event) bool { return words.Shared(other.Words, e.Words) > 0 }
