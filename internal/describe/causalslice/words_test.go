package causalslice_test

import (
	"fmt"
	"strings"

	"distsim/internal/describe/causalslice"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// lines tells a slice in words, one line for each record in the order of
// the trace: its number, when, what happened, and how it explains another one.
// A message that never arrived is marked with ✗.
func lines(w *sim.World, r causalslice.Result) string {
	t := w.Trace()
	var b strings.Builder
	fmt.Fprintf(&b, "%d of %d records (%d.%d %%), %d of them messages that did not arrive\n",
		len(r.Records), r.Of, r.Fraction()/10, r.Fraction()%10, len(r.Absences))
	absent := map[uint64]causalslice.Absence{}
	for _, a := range r.Absences {
		absent[a.Seq] = a
	}
	for _, item := range r.Records {
		record := t.At(item.Seq)
		if record == nil {
			continue
		}
		a, missing := absent[item.Seq]
		mark := " "
		if missing {
			mark = "✗"
		}
		fmt.Fprintf(&b, "%6s %8s %s %s: %s\n", number(item.Seq), phrase.Seconds(record.At), mark, what(t, record), reason(item, a.More))
	}
	return b.String()
}

func number(seq uint64) string { return fmt.Sprintf("#%d", seq) }

// reason is how an item explains another.
func reason(i causalslice.Item, more int) string {
	s := i.Why
	if i.For != 0 {
		s += " " + number(i.For)
	}
	if i.Note != "" {
		s += " (" + plain(i.Note) + ")"
	}
	if more > 0 {
		s += fmt.Sprintf(", and %d more like it", more)
	}
	return s
}

// what describes a record, with the full name of its type.
func what(t *sim.Trace, r *sim.Record) string {
	e := phrase.Of(r, t.NameOf(&r.Core))
	e.Text = plain(e.Text)
	return e.Sentence()
}

// longest is how much of a message's summary fits into a line.
const longest = 100

func plain(text string) string { return phrase.Cut(phrase.Printable(text), longest) }
