package follow

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/describe/conns"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// A demand is what one node asks of another, whichever connection it takes.
type demand struct {
	from, to sim.NodeID
	text     string
}

// demands are the commands of a request that has arrived. One whose text is cut is known by its bytes.
func demands(m *conns.Message) (all []demand) {
	if strings.Contains(m.Text, "…") || m.Opaque {
		return []demand{{m.Sent.Node, m.Arrived.Node, m.Checksums}}
	}
	parts := m.Commands()
	for _, part := range parts {
		if len(parts) == 1 || slices.ContainsFunc(words.Of(part), words.Word.IsName) {
			all = append(all, demand{m.Sent.Node, m.Arrived.Node, part})
		}
	}
	return all
}

// byRetries links the arrivals of a request that its sender has sent again because it had no reply.
//
//	1.0s  n2 receives from c1: set k0 c1.8
//	1.0s  n2 crashes
//	1.4s  n2 receives from c1: set k0 c1.8
func (f *follower) byRetries() {
	var order []demand
	arrivals := map[demand][]*conns.Message{}
	for _, e := range f.events {
		if m := e.Message; e.Kind == sim.KindDeliver && m.Asks() && !m.Housekeeping {
			for _, d := range demands(m) {
				if arrivals[d] == nil {
					order = append(order, d)
				}
				arrivals[d] = append(arrivals[d], m)
			}
		}
	}
	for _, d := range order {
		same := arrivals[d]
		slices.SortFunc(same, func(a, b *conns.Message) int { return int(a.Sent.Seq) - int(b.Sent.Seq) })
		polled := false
		for i := 1; i < len(same); i++ {
			polled = polled || heardBefore(same[i-1], same[i]) && !same[i-1].Failed()
		}
		for len(same) > 0 {
			n := 1
			for n < len(same) && f.retries(same[n], same[n-1], polled) {
				n++
			}
			f.markAttempts(same[:n])
			same = same[n:]
		}
	}
}

// heardBefore reports whether the sender of a request had its reply in time, before it sent another.
func heardBefore(m *conns.Message, next *conns.Message) bool {
	return m.AnsweredBefore(next.Sent) && !m.Reply.Abandoned()
}

// retries reports whether a request is another attempt at an equal one. A client must have sent both for one operation.
// Of other nodes, the request must name something, and must not be one that they also repeat after it has succeeded.
func (f *follower) retries(m, first *conns.Message, polled bool) bool {
	another := m != first && m.Sent.Inc == first.Sent.Inc // a pipeline may have a command twice
	if !another || !f.givenUpBefore(first, m) || f.askedAnew(first, m) {
		return false
	}
	open := f.operationsAcross(first, m)
	if len(f.operations[m.Sent.Node]) > 0 && open == 0 {
		return false
	}
	forOneOperation := open == 1
	if polled {
		return forOneOperation && f.served[m] && f.served[first]
	}
	return forOneOperation || slices.ContainsFunc(m.Words, words.Word.IsName)
}

// givenUpBefore reports whether the sender of a request could no longer count on its reply when it sent another.
// Two threads that ask the same at once retry nothing:
//
//	1.200s  c1 sends GET /secrets/s1 on one connection
//	1.200s  c1 sends GET /secrets/s1 on another
//	1.203s  both get their replies
func (f *follower) givenUpBefore(first, next *conns.Message) bool {
	if heardBefore(first, next) {
		return false
	}
	if first.Conn == next.Conn {
		return first.Late || first.Reply.Disturbed()
	}
	byThen := func(r *sim.Record) bool { return r != nil && r.At <= next.Sent.At }
	closed := byThen(first.Conn.ClientClosed) && first.Conn.ClientClosed.At > first.Sent.At
	overdue := next.Sent.At-first.Sent.At > conns.LateFloor && first.Disturbed()
	return closed || overdue || byThen(first.Conn.EndArrived) || byThen(f.stopAfter(first.Arrived))
}

// askedAnew reports whether an operation with an identifier of two equal requests has begun between them.
func (f *follower) askedAnew(first, next *conns.Message) bool {
	return slices.ContainsFunc(f.operations[next.Sent.Node], func(op operation) bool {
		between := first.Sent.Seq < op.begin.Seq && op.begin.Seq < next.Sent.Seq
		return between && words.Shared(words.Of(op.begin.Text), next.Words) > 0
	})
}

// operationsAcross counts those of a client that are open from one of its requests to another.
func (f *follower) operationsAcross(first, next *conns.Message) (n int) {
	for _, op := range f.operations[next.Sent.Node] {
		n += points(1, op.begin.Inc == next.Sent.Inc && op.begin.Seq < first.Sent.Seq && op.end > next.Sent.Seq)
	}
	return n
}

// markAttempts notes at the first and the last of several attempts that they are one request.
// They are evidence if the violation is about it.
func (f *follower) markAttempts(attempts []*conns.Message) {
	if len(attempts) < 2 {
		return
	}
	slices.SortFunc(attempts, func(a, b *conns.Message) int { return int(a.Arrived.Seq) - int(b.Arrived.Seq) })
	first, last := attempts[0], attempts[len(attempts)-1]
	times := "twice"
	if len(attempts) > 2 {
		times = fmt.Sprintf("%d times", len(attempts))
	}
	relevant := f.relevant(first) || f.relevant(last)
	again := "it arrives again at " + phrase.Seconds(attempts[1].Arrived.At)
	if first.Sent.Seq > attempts[1].Sent.Seq {
		again = "this is a retry, and the earlier attempt arrives at " + phrase.Seconds(attempts[1].Arrived.At)
	}
	f.remark(first, again, relevant)
	const note = "%v's request reached %v %s, first at %s"
	f.remark(last, fmt.Sprintf(note, last.Sent.Node, last.Arrived.Node, times, phrase.Seconds(first.Arrived.At)), relevant)
	if !relevant {
		return
	}
	if stop := f.stopAfter(first.Arrived); stop != nil && stop.Seq < last.Arrived.Seq {
		f.tellStop(stop)
	}
}
