package story

import (
	"slices"

	"distsim/internal/describe/causalslice"
	"distsim/sim"
	"distsim/sim/history"
)

// fewSteps is how many a story has at least, if anything more can be told.
const fewSteps = 3

// before fills up the story of a violation: with what was said about its subject, or else with
// the messages that led to its end. That of a history is told by what clients heard.
func (t *Teller) before(v sim.Violation, told []moment, ofHistory bool) []moment {
	if v.Subject == "" {
		return t.dialogue(told[0].seq)
	}
	out := t.chronicle(v, told)
	for i := range out {
		if ofHistory {
			out[i].weight = min(out[i].weight, context)
		}
	}
	return out
}

// dialogue are the messages that led to a step, each sent in answer to the one before; none if
// it was a timer that started the step.
func (t *Teller) dialogue(seq uint64) []moment {
	var out []moment
	for r := t.trace.At(seq); r != nil && r.Kind == sim.KindDeliver && len(out) < fewSteps; {
		send := t.trace.At(r.Cause)
		if send == nil {
			break
		}
		if r = t.trace.At(send.Cause); r != nil && r.Kind == sim.KindDeliver && r.Peer != r.Node {
			m := t.event(r.Seq, "")
			m.weight = context - len(out)
			out = append(out, m)
		}
	}
	return out
}

// chronicle is what machines told each other about the subject of a violation: the last message
// of each type, of requests the last of each client. Those matter most that led to the end, then
// those that the machines of the violation heard or answered since the first thing told.
func (t *Teller) chronicle(v sim.Violation, told []moment) []moment {
	seen, first := map[sort]bool{}, told[0].seq
	for _, m := range told {
		if r := t.trace.At(m.seq); r != nil && r.Kind == sim.KindDeliver {
			seen[sortOf(r)] = true
		}
		if m.text != "" {
			first = min(first, m.seq)
		}
	}
	line := t.ancestors(told[0].seq)
	var out []moment
	for _, only := range []func(*sim.Record) bool{
		func(r *sim.Record) bool { return line[r.Seq] },
		func(r *sim.Record) bool { return concerns(r, v) },
		func(r *sim.Record) bool { return r.Kind == sim.KindDeliver },
	} {
		for seq := told[0].seq; seq > 1 && len(out) < fewSteps; seq-- {
			r := t.trace.At(seq - 1)
			if r.Kind != sim.KindDeliver && r.Kind != sim.KindSend || seen[sortOf(r)] || !only(r) || !causalslice.Mentions(r.Text, v.Subject) {
				continue
			}
			seen[sortOf(r)] = true
			m := t.event(r.Seq, v.Subject)
			if m.weight = context - len(out); r.Seq > first && concerns(r, v) {
				m.weight = nextFault
			}
			out = append(out, m)
		}
	}
	return out
}

// ancestors are the steps and messages that led to a record.
func (t *Teller) ancestors(seq uint64) map[uint64]bool {
	out := map[uint64]bool{}
	for r := t.trace.At(seq); r != nil && r.Cause != 0; r = t.trace.At(r.Cause) {
		out[r.Cause] = true
	}
	return out
}

// concerns reports whether a machine of a violation received a message or answered a client.
func concerns(r *sim.Record, v sim.Violation) bool {
	if r.Kind == sim.KindSend {
		return r.To().IsClient() && slices.Contains(v.Nodes, r.From())
	}
	return len(v.Nodes) == 0 || slices.Contains(v.Nodes, r.Node)
}

// sort is a type of message, and of a request its client.
type sort struct {
	name   int32
	client sim.NodeID
}

func sortOf(r *sim.Record) sort {
	if r.From().IsClient() {
		return sort{r.Type, r.From()}
	}
	return sort{r.Type, 0}
}

// beginning is a story of one step with what came first: the question; or the message that the
// step received; or the last step before, on the same machine, if only its start.
func (t *Teller) beginning(v sim.Violation, ops []history.Op, end moment) []moment {
	r := t.trace.At(end.seq)
	switch {
	case len(ops) > 0:
		client := sim.Client(ops[0].ID.Client)
		return []moment{end, {seq: ops[0].Invoked, text: invoked(client, ops[0].Call())}}
	case end.from != 0 && r != nil && r.Kind == sim.KindDeliver && end.note == t.said(r):
		asks := moment{seq: r.Cause, text: t.said(t.trace.At(r.Message())), from: end.from, to: end.to}
		end.note = ""
		return []moment{end, asks}
	}
	for seq := t.stepOf(v.Seq); seq > 1; seq-- {
		r := t.trace.At(seq - 1)
		if len(v.Nodes) > 0 && !slices.Contains(v.Nodes, r.Node) || t.stepOf(r.Seq) != r.Seq {
			continue
		}
		if m := t.event(r.Seq, v.Subject); m.text != "" {
			return []moment{end, m}
		}
	}
	return []moment{end}
}

// common is a name that both the verdict and the last message have, such as that of a
// transaction, for a violation that does not say what it is about; "" if there is none.
func (t *Teller) common(v sim.Violation) string {
	r := t.trace.At(t.stepOf(v.Seq))
	if r == nil {
		return ""
	}
	for _, name := range t.namesIn(plain(r.Text)) {
		if causalslice.Mentions(v.Detail, name) {
			return name
		}
	}
	return ""
}
