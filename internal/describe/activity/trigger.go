package activity

import (
	"distsim/internal/describe/conns"
	"distsim/internal/text/words"
	"distsim/sim"
)

// trigger is the message that began the step of a record, unless that is housekeeping.
func (n *traffic) trigger(r *sim.Record) *conns.Message {
	if m := n.at[r.Cause]; m != nil && !m.Housekeeping {
		return m
	}
	return nil
}

// mostOpen is how many of a node's open requests are considered for a log line: the latest.
const mostOpen = 32

// inferTrigger is the message that led to a log line, given the one that began its step and the requests that its node has
// yet to answer. A trace does not show goroutines, so this is an inference: from the identifiers that the two share, or else
// from the steps between them. If several requests fit equally well, there is none.
func inferTrigger(t *sim.Trace, line *Event, trigger *conns.Message, open []*conns.Message) *conns.Message {
	open = open[max(0, len(open)-mostOpen):]
	var best *conns.Message
	most, said := 0, words.Of(line.Content)
	for _, m := range open {
		fit := 2 * words.Shared(said, m.Words)
		if m.Reply != nil && m.Reply.Sent.Cause == line.Cause {
			fit += 1 + words.Shared(said, m.Reply.Words)
		} else if m == trigger || len(open) == 1 && Descends(t, line.Record, m.Arrived) {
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

// detachBackgroundLines takes the inferred request from each log line whose shape its node also logs while it is idle:
//
//	1.0s  n2 logs: collected b7, without any request
//	1.1s  n2 receives from n1: tag b8
//	1.2s  n2 logs: collected b8
func (n *traffic) detachBackgroundLines(events []*Event, idle map[*Event]bool) {
	background := map[line]bool{}
	for _, e := range events {
		if idle[e] {
			background[line{e.Node, e.Shape}] = true
		}
	}
	for _, e := range events {
		if e.Kind == sim.KindLog && background[line{e.Node, e.Shape}] {
			e.Message = n.trigger(e.Record)
		}
	}
}

// Descends reports whether a chain of causes without a timer leads from one record to a later one.
func Descends(t *sim.Trace, r, from *sim.Record) bool {
	const longest = 200
	for n := 0; n < longest && r != nil && r.Seq > from.Seq && r.Kind != sim.KindTimer; n++ {
		r = t.At(r.Cause)
	}
	return r != nil && r.Seq == from.Seq
}

// overBefore reports whether the server of a request was done with it before the step of a record.
func overBefore(m *conns.Message, r *sim.Record) bool {
	replied := m.Reply != nil && m.Reply.Sent.Seq < r.Cause
	closed := m.Conn.ServerClosed != nil && m.Conn.ServerClosed.Seq < r.Cause
	return replied || closed || m.Arrived.Inc != r.Inc
}
