package story

import (
	"fmt"
	"slices"

	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

// replies names the servers that responded to the last request of an operation, if the client sent it to
// several and waited for more than one response; otherwise it is "". The operation must have a response.
func (t *Teller) replies(op history.Op) string {
	end := t.trace.At(op.Returned)
	last := t.request(t.trace.At(end.Cause), op.Invoked)
	if last == nil || t.packets { // their packets are no requests and replies
		return ""
	}
	var from []sim.NodeID
	count := map[sim.NodeID]int{}
	for seq := op.Invoked; seq < end.Seq; seq++ {
		r := t.trace.At(seq)
		if r.Kind != sim.KindDeliver || r.Node != end.Node || r.Peer == r.Node {
			continue
		}
		if q := t.request(r, op.Invoked); q != nil && sameRequest(q, last) {
			from = appendNew(from, r.Peer)
			count[r.Peer]++
		}
	}
	if len(from) == 0 || len(from) == 1 && count[from[0]] == 1 || !t.broadcast(last, op) {
		return ""
	}
	slices.Sort(from)
	words := phrase.Nodes(from)
	for i, id := range from {
		if count[id] > 1 {
			words[i] += fmt.Sprintf(" ×%d", count[id])
		}
	}
	return "replies from " + english.And(words)
}

// request is the client's send record that led to a response, if it came after a record; or nil.
func (t *Teller) request(response *sim.Record, after uint64) *sim.Record {
	for r := response; r != nil && r.Seq > after; r = t.trace.At(r.Cause) {
		if r.Kind == sim.KindSend && r.Node == response.Node {
			return r
		}
	}
	return nil
}

// sameRequest reports whether two messages of a node are of one round, or one repeats the other.
func sameRequest(a, b *sim.Record) bool {
	return a.Node == b.Node && a.Type == b.Type && (a.Cause == b.Cause || a.Text == b.Text)
}

// broadcast reports whether one step of an operation sent a request to several nodes.
func (t *Teller) broadcast(request *sim.Record, op history.Op) bool {
	var before *sim.Record
	for seq := op.Invoked; seq < op.Returned; seq++ {
		r := t.trace.At(seq)
		if r.Kind != sim.KindSend || !sameRequest(r, request) {
			continue
		}
		if before != nil && before.Cause == r.Cause && before.Peer != r.Peer {
			return true
		}
		before = r
	}
	return false
}
