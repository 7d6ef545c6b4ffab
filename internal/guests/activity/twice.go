package activity

import (
	"fmt"
	"slices"
	"strings"

	"distsim/sim"
	"distsim/sim/transcript/phrase"
)

// A demand is what one node asks of another, whichever connection it takes.
type demand struct {
	from, to sim.NodeID
	text     string
}

// demands are the commands of a request that has arrived. One whose text is cut is known by its bytes.
func (m *Message) demands() (all []demand) {
	if strings.Contains(m.Text, "…") || m.opaque {
		return []demand{{m.Sent.Node, m.Arrived.Node, m.checksums}}
	}
	parts := m.parts()
	for _, part := range parts {
		if len(parts) == 1 || slices.ContainsFunc(wordsOf(part), func(w word) bool { return w.identifier() && !w.small() }) {
			all = append(all, demand{m.Sent.Node, m.Arrived.Node, part})
		}
	}
	return all
}

// byRetries links the arrivals of a request that its sender has sent again because it had no reply.
func (f *follower) byRetries() {
	var order []demand
	arrivals := map[demand][]*Message{}
	for _, e := range f.events {
		if m := e.Message; e.Kind == sim.KindDeliver && m.toServer && !m.housekeeping && !m.conn.shared && !m.unpaired {
			for _, d := range m.demands() {
				if arrivals[d] == nil {
					order = append(order, d)
				}
				arrivals[d] = append(arrivals[d], m)
			}
		}
	}
	for _, d := range order {
		same := arrivals[d]
		slices.SortFunc(same, func(a, b *Message) int { return int(a.Sent.Seq) - int(b.Sent.Seq) })
		polled := false
		for i := 1; i < len(same); i++ {
			polled = polled || same[i-1].heardBefore(same[i]) && !same[i-1].failed()
		}
		for len(same) > 0 {
			n := 1
			for n < len(same) && f.retries(same[n], same[n-1], polled) {
				n++
			}
			f.link(same[:n])
			same = same[n:]
		}
	}
}

// heardBefore reports whether the sender of a request had its reply in time, before it sent another.
func (m *Message) heardBefore(next *Message) bool {
	return m.answeredBefore(next.Sent) && !m.Reply.abandoned
}

// retries reports whether a request is another attempt at an equal one. A client must have sent both for one operation.
// Of other nodes, the request must name something, and must not be one that they also repeat after it has succeeded.
func (f *follower) retries(m, first *Message, polled bool) bool {
	if m == first || first.heardBefore(m) || m.Sent.Inc != first.Sent.Inc || m.conn == first.conn && !first.late && !first.Reply.disturbed() {
		return false
	}
	open := 0
	for _, op := range f.operations[m.Sent.Node] {
		begun := op.begin.Seq < m.Sent.Seq && op.begin.Inc == m.Sent.Inc
		if begun && op.begin.Seq > first.Sent.Seq && shared(wordsOf(op.begin.Text), m.words) > 0 { // a new operation asks the same
			return false
		}
		open += points(1, begun && op.begin.Seq < first.Sent.Seq && op.end > m.Sent.Seq)
	}
	if len(f.operations[m.Sent.Node]) > 0 && open == 0 {
		return false
	}
	named := slices.ContainsFunc(m.words, func(w word) bool { return w.identifier() && !w.small() })
	return !polled && (open == 1 || named) || open == 1 && f.served[m] && f.served[first]
}

// link notes at the first and the last of several attempts that they are one request. They are evidence if the violation is about it.
func (f *follower) link(attempts []*Message) {
	if len(attempts) < 2 {
		return
	}
	slices.SortFunc(attempts, func(a, b *Message) int { return int(a.Arrived.Seq) - int(b.Arrived.Seq) })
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
	f.remark(last, fmt.Sprintf("%v's request reached %v %s, first at %s", last.Sent.Node, last.Arrived.Node, times, phrase.Seconds(first.Arrived.At)), relevant)
	if !relevant {
		return
	}
	if stop := f.stopAfter(first.Arrived); stop != nil && stop.Seq < last.Arrived.Seq {
		f.tellStop(stop)
	}
}
