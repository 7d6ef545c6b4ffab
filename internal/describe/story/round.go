package story

import (
	"fmt"
	"slices"

	"distsim/internal/text/phrase"
	"distsim/sim"
)

// round is what happens in a round that repeats: what machines come to believe, those alike
// together, and the last kind of message.
func (t *Teller) round(records []sim.Record) []moment {
	var out []moment
	who := map[string][]sim.NodeID{} // by what they do and when
	var last *sim.Record
	counts := map[int32]int{} // of messages, by type
	for i := range records {
		r, seq := &records[i], records[i].Seq
		if r.Kind == sim.KindDeliver && r.Peer != r.Node && r.Node.IsServer() && r.Peer.IsServer() {
			last = r
			counts[r.Type]++
		}
		m := t.event(seq, "")
		if !m.turns {
			continue
		}
		does := m.text[len(r.Node.String()):]
		key := fmt.Sprint(r.At, does)
		who[key] = append(who[key], r.Node)
		if i := slices.IndexFunc(out, func(x moment) bool { return x.note == key }); i < 0 {
			out = append(out, moment{seq: seq, note: key, text: does, weight: named})
		} else {
			out[i].seq = seq // by then all of them have
		}
	}
	for i := range out {
		all := who[out[i].note]
		out[i].text, out[i].note = phrase.AndNodes(all)+plural(all, out[i].text), ""
		if len(all) > 1 {
			out[i].note = "at the same instant"
		}
	}
	if last != nil {
		m, count := t.event(last.Seq, ""), counts[last.Type]
		if m.weight = evidence; count > 1 && m.text == t.said(last) {
			m.note = fmt.Sprintf("and %d more of this type", count-1)
		}
		out = append(out, m)
	}
	return out
}

// plural is a verb phrase for as many machines.
func plural(ids []sim.NodeID, does string) string {
	for one, many := range map[string]string{" starts ": " start ", " takes ": " take ", " becomes ": " become ", " steps ": " step ",
		" enters ": " enter ", " leaves ": " leave "} { // at most one of them is there
		if len(ids) > 1 && len(does) > len(one) && does[:len(one)] == one {
			return many + does[len(one):]
		}
	}
	return does
}
