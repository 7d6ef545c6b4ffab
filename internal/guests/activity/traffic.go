package activity

import (
	"distsim/internal/guests/conns"
	"distsim/internal/guests/words"
	"distsim/sim"
)

// Message is that of the model of connections.
type Message = conns.Message

const lateFloor = conns.LateFloor

// traffic is the messages of a run, each at one record.
type traffic struct {
	*conns.Traffic
	at map[uint64]*Message // by its arrival, or else by its sending
}

// trafficOf places a message that arrives after the record end at its sending.
func trafficOf(t *sim.Trace, end uint64) *traffic {
	n := &traffic{Traffic: conns.Of(t, t.Len), at: map[uint64]*Message{}}
	for _, m := range n.Messages {
		if m.Arrived == nil || m.Arrived.Seq > end {
			n.at[m.Sent.Seq] = m
		} else {
			n.at[m.Arrived.Seq] = m
		}
	}
	return n
}

// overBefore reports whether the server of a request was done with it before the step of a record.
func overBefore(m *Message, r *sim.Record) bool {
	replied := m.Reply != nil && m.Reply.Sent.Seq < r.Cause
	closed := m.Conn.ServerClosed != nil && m.Conn.ServerClosed.Seq < r.Cause
	return replied || closed || m.Arrived.Inc != r.Inc
}

// Packet quotes the message that a packet begins, and the first request that it replies to. Either is "" if there is none.
func Packet(events []*Event, sent *sim.Record, keep ...string) (text, request string) {
	seen := map[*conns.Conn]bool{}
	for _, e := range events {
		if !e.IsMessage() || seen[e.Message.Conn] {
			continue
		}
		seen[e.Message.Conn] = true
		for _, m := range e.Message.Conn.Messages {
			if m.Sent.Seq != sent.Seq || m.Opaque {
				continue
			}
			if m.Request != nil {
				request = words.Quote(m.Request.Text, longestRequest, keep...)
			}
			return words.Quote(m.Text, longestRequest, keep...), request
		}
	}
	return "", ""
}
