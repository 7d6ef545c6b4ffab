package waits

import (
	"slices"

	"distsim/internal/describe/activity"
	"distsim/internal/evidence"
	"distsim/internal/text/words"
	"distsim/sim"
)

// Each line of a chain has the records that prove it. It is a hint, unless a path of links leads to it from the violation.

// A step is a link with its records. The zero step is none.
type step struct {
	link evidence.Link
	via  []*sim.Record
}

func by(link evidence.Link, via ...*sim.Record) step { return step{link, via} }

// begins reports whether a step leads from the violation, and not from the line before.
func (s step) begins() bool {
	return s.link == evidence.Named || s.link == evidence.Probe || s.link == evidence.CarriesID
}

func numbers(records []*sim.Record) (seqs []uint64) {
	for _, r := range records {
		seqs = append(seqs, r.Seq)
	}
	return seqs
}

// proves gives a line its claim and its records.
func (w *Wait) proves(claim evidence.Claim, records ...*sim.Record) *Wait {
	w.Proof.Claim, w.Proof.Records = claim, numbers(records)
	return w
}

// Hint reports whether no path leads from the violation to the line.
func (w *Wait) Hint() bool { return w.Proof.Link == "" }

// reached puts the latest line on the path, if the step to it begins there.
func (c *chain) reached(how step) {
	n := len(c.waits)
	proof := c.waits[n-1].Proof
	switch {
	case how.link == "":
		return
	case how.begins():
	case n > 1 && !c.waits[n-2].Hint():
		proof.From = c.waits[n-2].Proof
	default:
		return
	}
	proof.Link, proof.Via = how.link, numbers(how.via)
}

// stepTo links an attempt of a node to the work that the chain has followed into that node.
func (c *chain) stepTo(a attempt) step {
	sent := a.sent()
	for _, work := range c.work {
		switch {
		case work.Node != sent.Node:
		case work.Kind == sim.KindInvoke && c.onlyOpenAt(work, sent):
			return by(evidence.During, work, sent)
		case activity.Descends(c.trace, sent, work):
			return by(evidence.Descends, work, sent)
		case activity.Descends(c.trace, work, sent):
			return by(evidence.Descends, sent, work)
		case a.request != nil && work.Seq < sent.Seq && c.sharesID(work, a.request):
			return by(evidence.SharesID, work, sent)
		}
	}
	return step{}
}

// onlyOpenAt reports whether an operation is open at a record of its client, and no other is.
func (c *chain) onlyOpenAt(invoke, at *sim.Record) bool {
	open := map[uint64]bool{}
	for _, r := range c.historyOf(invoke.Node).operations {
		switch {
		case r.Seq > at.Seq || r.Inc != at.Inc:
		case r.Kind == sim.KindInvoke:
			open[r.K] = true
		default:
			delete(open, r.K)
		}
	}
	return len(open) == 1 && open[invoke.K]
}

// sharesID reports whether a request has an id of an invocation, or of the arrival of another request.
func (c *chain) sharesID(work *sim.Record, x *request) bool {
	var own []words.Word
	if m := c.traffic.MessageOf(work.Cause); work.Kind == sim.KindDeliver && m != nil {
		own = m.Words
	} else if work.Kind == sim.KindInvoke {
		own = words.Of(callOf(work))
	}
	return slices.ContainsFunc(own, func(id words.Word) bool { return id.IsName() && words.Contain(x.Words, id) })
}

// stepByID links a request to the violation, if it or its reply has the id of the work that is missing.
//
//	4.0s  n2 sends ACK c1.3, and waits for ever
//	9.0s  the audit finds that c1.3 is missing
func (c *chain) stepByID(x *request) step {
	switch {
	case x == nil || len(c.subject) != 1 || !c.subject[0].IsName():
	case words.Contain(x.Words, c.subject[0]):
		return by(evidence.CarriesID, x.Sent)
	case x.Reply != nil && words.Contain(words.Of(x.Answer), c.subject[0]):
		return by(evidence.CarriesID, x.Reply.Sent)
	}
	return step{}
}

// invocationsOf are the beginnings of the operations that some records end.
func (c *chain) invocationsOf(ends []*sim.Record) (begins []*sim.Record) {
	for _, r := range c.historyOf(ends[0].Node).operations {
		if r.Kind == sim.KindInvoke && slices.ContainsFunc(ends, func(end *sim.Record) bool { return end.K == r.K }) {
			begins = append(begins, r)
		}
	}
	return begins
}

// latestFew bounds how much work the attempts of a node are compared with.
const latestFew = 4

func lastOf[T any](list []T) []T { return list[max(0, len(list)-latestFew):] }
