package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"distsim/internal/guests/guesttrace"
	"distsim/sim"
	"distsim/sim/history"
)

// lostFor is the first message between servers about an operation that did not arrive.
func (t *Teller) lostFor(op string, from, until uint64) moment {
	for seq := from; seq <= until; seq++ {
		if r := t.trace.At(seq); t.isLost(r) && isFor(r.Text, op) {
			return t.loss(r)
		}
	}
	return moment{}
}

// firstLoss is the first message between servers that did not arrive since the first of some operations began,
// and before the culprit among them ended. Nodes without views leave nothing else to choose by.
func (t *Teller) firstLoss(ops []history.Op) moment {
	first := slices.MinFunc(ops, func(a, b history.Op) int { return cmp.Compare(a.Invoked, b.Invoked) })
	for seq := first.Invoked; seq <= cmp.Or(ops[0].Returned, t.trace.Len); seq++ {
		if r := t.trace.At(seq); t.isLost(r) {
			return t.loss(r)
		}
	}
	return moment{}
}

// lostForGood are the last two messages between servers that did not arrive and were never
// repeated: their receiver hears no more from their sender of what they name.
func (t *Teller) lostForGood(until uint64) []moment {
	type word struct {
		from, to sim.NodeID
		name     string
	}
	var out []moment
	heard := map[word]bool{}
	for seq := until; seq > 0 && len(out) < 2; seq-- {
		r := t.trace.At(seq)
		if r == nil || r.Kind != sim.KindDeliver && !t.isLost(r) {
			continue
		}
		silence := false
		for _, name := range t.namesIn(r.Text) {
			w := word{r.From(), r.To(), name}
			silence = silence || !heard[w]
			heard[w] = true
		}
		if t.isLost(r) && silence {
			out = append(out, t.loss(r))
		}
	}
	return out
}

// isLost reports whether a record is of a message between servers that does not arrive.
func (t *Teller) isLost(r *sim.Record) bool {
	return r != nil && (r.Kind == sim.KindSend && r.Fate.Gone() || r.Kind == sim.KindMiss && r.Fate != sim.Late) &&
		r.From().IsServer() && r.To().IsServer() && t.neverArrives(r) && !(t.packets && guesttrace.Noise(t.trace, r))
}

// neverArrives reports whether the message of a record is dropped, and no duplicate of it arrives.
func (t *Teller) neverArrives(r *sim.Record) bool {
	if t.dropped == nil {
		t.dropped = droppedMessages(t.trace)
	}
	return t.dropped[original(r)]
}

// droppedMessages has true for the send record of each message of which nothing arrived.
func droppedMessages(t *sim.Trace) map[uint64]bool {
	dropped := map[uint64]bool{}
	records := t.Records()
	for i := range records {
		r := &records[i]
		switch {
		case r.Kind == sim.KindDeliver, r.Kind == sim.KindMiss && r.Fate == sim.Late:
			dropped[original(r)] = false
		case r.Kind == sim.KindMiss, r.Kind == sim.KindSend && r.Fate.Gone():
			if _, known := dropped[original(r)]; !known {
				dropped[original(r)] = true
			}
		}
	}
	return dropped
}

// original is the send record of a record's message. A duplicate is recorded right after it.
func original(r *sim.Record) uint64 { return r.Message() - uint64(r.Copy) }

// loss is a message that did not arrive, and the fault behind it.
func (t *Teller) loss(r *sim.Record) moment {
	m := moment{seq: r.Seq, from: r.From(), to: r.To(), lost: true, weight: evidence}
	m.text = fmt.Sprintf("a message from %v to %v is lost: %s", m.from, m.to, t.quote(r))
	if f := t.behind(r); f != nil {
		m.note = f.Words
	}
	return m
}

// isFor reports whether a message names an operation, or an attempt at it: c1#2@1 is for c1#2.
func isFor(text, op string) bool {
	i := strings.Index(text, op)
	if i < 0 {
		return false
	}
	next, _ := utf8.DecodeRuneInString(text[i+len(op):])
	return !unicode.IsDigit(next)
}

// namesIn are the words of a message that name something, such as a transaction: those with
// letters and digits that are no machines.
func (t *Teller) namesIn(text string) []string {
	var out []string
	for _, word := range strings.Fields(printable(text)) {
		word = strings.Trim(word, ",:;.()[]?")
		named := strings.ContainsFunc(word, unicode.IsLetter) && strings.ContainsFunc(word, unicode.IsDigit) && !strings.ContainsRune(word, '(')
		if named && !slices.Contains(t.machines, word) {
			out = append(out, word)
		}
	}
	return out
}
