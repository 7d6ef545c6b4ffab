package activity

import (
	"distsim/internal/describe/conns"
	"distsim/internal/text/words"
	"distsim/sim"
)

// traffic is the messages of a run, each at one record.
type traffic struct {
	*conns.Traffic
	at map[uint64]*conns.Message // by its arrival, or else by its sending
}

// trafficOf places a message that arrives after the record end at its sending.
func trafficOf(t *sim.Trace, end uint64) *traffic {
	n := &traffic{Traffic: conns.Of(t, t.Len), at: map[uint64]*conns.Message{}}
	for _, m := range n.Messages {
		if m.Arrived == nil || m.Arrived.Seq > end {
			n.at[m.Sent.Seq] = m
		} else {
			n.at[m.Arrived.Seq] = m
		}
	}
	return n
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
				request = words.Quote(m.Request.Text, LongestRequest, keep...)
			}
			return words.Quote(m.Text, LongestRequest, keep...), request
		}
	}
	return "", ""
}
