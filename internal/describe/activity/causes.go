package activity

import (
	"fmt"

	"distsim/internal/describe/conns"
	"distsim/internal/text/words"
	"distsim/sim"
)

// Causes finds the messages that have led to the steps of guests.
type Causes struct {
	trace    *sim.Trace
	readable map[uint64][]*conns.Message // by the step that lets their receiver read them
}

// CausesIn reads a whole trace.
func CausesIn(t *sim.Trace) *Causes {
	c := &Causes{t, map[uint64][]*conns.Message{}}
	for _, m := range conns.Of(t, t.Len).Messages {
		if m.Readable != nil && !m.Housekeeping {
			c.readable[m.Readable.Seq] = append(c.readable[m.Readable.Seq], m)
		}
	}
	return c
}

// Of quotes the call that began a step, or the syncs that the step ends. The note is "" if a timer or a boot did.
func (c *Causes) Of(step *sim.Record) (from sim.NodeID, note string) {
	for r := step; r != nil && r.Node == step.Node && r.Kind != sim.KindTimer && r.Kind != sim.KindBoot; r = c.trace.At(r.Cause) {
		messages := c.readable[r.Seq]
		if len(messages) == 0 {
			continue
		}
		note = quoteCall(messages[0])
		if len(messages) > 1 {
			note += fmt.Sprintf(", and %d more", len(messages)-1)
		}
		return r.Peer, note
	}
	return 0, ""
}

// An Answer is a reply that a guest has received.
type Answer struct {
	Sent *sim.Record
	Call string // as Of quotes it
}

// Answers lists the replies that a node could first read between two records, to its requests since the first of them.
func (c *Causes) Answers(to sim.NodeID, from, until uint64) (all []Answer) {
	for seq := from; seq <= until; seq++ {
		for _, m := range c.readable[seq] {
			if m.Readable.Node == to && m.Request != nil && m.Request.Sent.Seq >= from {
				all = append(all, Answer{m.Sent, quoteCall(m.Request)})
			}
		}
	}
	return all
}

// quoteCall reads as in "on n1 → n2 RequestVote{Term:2}: {Granted:true}".
func quoteCall(m *conns.Message) string {
	request, on := m, "on"
	if m.Request != nil {
		request, on = m.Request, "on the reply to"
	}
	text := fmt.Sprintf("%s %v → %v %s", on, request.Sent.Node, request.Sent.Peer, words.QuoteParts(request.Text, LongestQuote))
	if request.Answer != "" && request.Sent.Node.IsServer() { // a client gets its answer much later
		text += ": " + words.QuoteParts(request.Answer, LongestReply)
	}
	return words.Join(", ", text, delay(m))
}
