package story

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/describe/causalslice"
	"distsim/sim"
)

// ack is an operation that a server answered with ok.
type ack struct {
	seq            uint64
	client, server sim.NodeID
	call           string
}

// divergence is for a violation that names a key which one of its servers wrote behind a partition: the last
// acknowledged write on each side, and the healing. It is empty unless both sides acknowledged writes.
func (t *Teller) divergence(v sim.Violation) []moment {
	acks := t.acks(v.Seq)
	i := slices.IndexFunc(acks, func(a ack) bool {
		return slices.Contains(v.Nodes, a.server) && causalslice.Mentions(v.Detail, keyOf(a.call))
	})
	if i < 0 {
		return nil
	}
	own := acks[i]
	for _, f := range slices.Backward(t.faults) {
		if f.Fault > own.seq || !f.EndedBy(v.Seq) || !t.cutsOff(own.server, f) {
			continue
		}
		ours := slices.ContainsFunc(acks, func(a ack) bool { return a.server == own.server && f.InForce(a.seq) })
		theirs := slices.DeleteFunc(slices.Clone(acks), func(a ack) bool {
			return !f.InForce(a.seq) || !t.separates(f, own.server, a.server)
		})
		if !ours || len(theirs) == 0 {
			continue
		}
		sameKey := slices.IndexFunc(theirs, func(a ack) bool { return keyOf(a.call) == keyOf(own.call) })
		healing := moment{seq: f.Ended, text: "the partition heals", weight: named}
		cut := t.struck(f, "")
		cut.weight = named
		return []moment{cut, own.moment(), theirs[max(sameKey, 0)].moment(), healing}
	}
	return nil
}

// separates reports whether a fault cut the link from one node to another.
func (t *Teller) separates(f *fault, from, to sim.NodeID) bool {
	return from != to && slices.ContainsFunc(t.trace.Walls, func(w sim.Wall) bool { return w.Began == f.Fault && w.Covers(from, to) })
}

// acks lists those before a record, the latest first.
func (t *Teller) acks(until uint64) []ack {
	var out []ack
	for _, r := range slices.Backward(t.trace.Records()) {
		if r.Seq >= until || r.Kind != sim.KindReturn {
			continue
		}
		_, operation, _ := strings.Cut(r.Text, " ")
		call, ok := strings.CutSuffix(operation, " -> ok")
		response := t.trace.At(r.Cause)
		if ok && response != nil && response.Kind == sim.KindDeliver {
			out = append(out, ack{seq: r.Seq, client: r.Node, server: response.Peer, call: call})
		}
	}
	return out
}

func (a ack) moment() moment {
	text := fmt.Sprintf("%v %s = ok", a.client, plain(short(a.call)))
	return moment{seq: a.seq, text: text, note: "via " + a.server.String(), from: a.server, to: a.client, weight: named}
}
