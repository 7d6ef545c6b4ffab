package counterfactual

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/text/escape"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// Shown returns the records of the steps that the outline has, for RankOptions.Shown. A violation, an invocation or a
// response stands for its step. Shown returns nil with guests, and for a stall, whose cause is rarely an unusual step.
func (x *Explanation) Shown(t *sim.Trace) (records []uint64) {
	if x.Account == nil || x.Account.Stall != nil || x.finding.Stalled {
		return nil
	}
	for _, s := range x.outline.Steps {
		record := s.Record
		if r := t.At(record); r != nil && (r.Kind == sim.KindViolated || r.Kind == sim.KindInvoke || r.Kind == sim.KindReturn) {
			record = r.Cause
		}
		records = append(records, record)
	}
	return records
}

// SetUnusual adds the unusual steps.
func (x *Explanation) SetUnusual(u *Unusual) {
	x.Unusual = u
	if u != nil {
		x.number(u.Steps)
		x.number(u.Hints)
	}
}

// hints are those of the ranking. For guests they are the unusual steps that neither the outline nor every ordinary run has.
func (x *Explanation) hints() []UnusualStep {
	if x.Unusual == nil {
		return nil
	}
	if !x.packets {
		return x.Unusual.Hints
	}
	return slices.DeleteFunc(slices.Clone(x.Unusual.Steps), func(u UnusualStep) bool {
		ordinary := u.OrdinaryRuns.Of > 0 && u.OrdinaryRuns.With == u.OrdinaryRuns.Of
		return ordinary || slices.ContainsFunc(x.Steps, func(s Step) bool { return s.Record == u.Record })
	})
}

// Hints is a heading and the unusual steps that the outline lacks, in the order of time; "" if there are none.
// It leaves out the statistics. With a width above 0, longer lines are wrapped.
func (x *Explanation) Hints(width int) string {
	hints := slices.SortedFunc(slices.Values(x.hints()), func(a, b UnusualStep) int { return cmp.Compare(a.Record, b.Record) })
	if len(hints) == 0 {
		return ""
	}
	clock := phrase.Clock(hints, func(s UnusualStep) int64 { return s.AtNS })
	text := wrapped([]string{"Hints from a comparison with passing runs (not tested; the bug may be in another step):"}, width)
	for _, s := range hints {
		margin := "? " + clock(s.AtNS) + "  "
		lines := []string{escape.Line(x.hintText(s))}
		if width > 2*narrowestEvent {
			lines = phrase.Wrap(lines[0], width-len(margin))
		}
		text += margin + strings.Join(lines, "\n"+strings.Repeat(" ", len(margin))) + "\n"
	}
	return text
}

// hintText has the words of the account, if that lists the steps. Long values are cut, but every effect stays.
func (x *Explanation) hintText(s UnusualStep) string {
	const room = 100 // characters
	row, ok := x.Account.StepAt(s.Record)
	if x.packets {
		return s.Text + " (" + s.Reason + ")"
	}
	if !ok {
		return s.Text
	}
	changes, _ := row.Outcome()
	text, separator := fmt.Sprintf("%s %s", row.Node, phrase.Cut(row.Text, room)), ": "
	for _, clause := range append([]string{changes}, row.Effects...) {
		if clause != "" {
			text += separator + phrase.Cut(clause, room)
			separator = "; "
		}
	}
	return text
}

// number gives unusual steps their numbers in the account.
func (x *Explanation) number(steps []UnusualStep) {
	for i, s := range steps {
		row, _ := x.Account.StepAt(s.Record)
		steps[i].Step = row.Step
	}
}
