package account

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// mayBeIdle reports whether a step, as far as the trace shows, at most sends messages. The last one is never idle.
func (x *index) mayBeIdle(r *sim.Record) bool {
	acts := func(e *sim.Record) bool { return e.Kind != sim.KindSend && e.Kind != sim.KindDraw }
	return (r.Kind == sim.KindTimer || r.Kind == sim.KindDeliver) && x.number[r.Seq] < len(x.number) &&
		len(x.views[r.Seq]) == 0 && !slices.ContainsFunc(x.effects[r.Seq], acts)
}

// folded joins idle ticks and exact repetitions. If that leaves more than two thirds of some rows, it also joins steps that
// repeat with other numbers. A joined row has the sum of the changes.
func (x *index) folded(rows []Row, room int) []Row {
	if out := x.fold(rows, false); rowsOfSteps(out) <= 2*room/3 {
		return out
	}
	return x.fold(rows, true)
}

func (x *index) fold(rows []Row, anyNumbers bool) []Row {
	const fewest = 3
	out, seen := []Row{}, map[string]bool{}
	var idle []Row
	flush := func() {
		if len(idle) >= fewest {
			idle = []Row{x.joined(idle)}
		}
		out, idle = append(out, idle...), nil
	}
	for _, row := range rows {
		r, key := x.trace.At(row.Record), pattern(row, anyNumbers)
		ticks := r.Kind == sim.KindTimer && len(row.Effects) == 0 && !slices.ContainsFunc(row.Changes, isStructural)
		if row.Step > 0 && x.mayBeIdle(r) && (ticks || seen[key] && !x.disturbed(r)) {
			idle = append(idle, row)
			continue
		}
		seen[key] = true
		flush()
		out = append(out, row)
	}
	flush()
	return out
}

// disturbed reports whether a step's message is a duplicate, or is late and out of order.
func (x *index) disturbed(r *sim.Record) bool {
	return r.Kind == sim.KindDeliver && (x.repeats(r) != nil || x.late(r) && x.overtaker(r) != nil)
}

var (
	numbers     = lazyregexp.New(`\b\d[\d.]*([nµm]?s\b)?`)
	durations   = lazyregexp.New(`\b\d[\d.]*[nµm]?s\b`)
	withoutKeys = lazyregexp.New(`\[[^]]*\]`)
)

// isStructural reports whether more than a number has changed.
func isStructural(c Change) bool {
	return numbers.ReplaceAllString(c.From, "0") != numbers.ReplaceAllString(c.To, "0")
}

// pattern is what a row has in common with its repetitions.
func pattern(row Row, anyNumbers bool) string {
	text := fmt.Sprint(row.Node, " ", row.Text, row.Changes, row.Effects)
	if anyNumbers {
		return numbers.ReplaceAllString(text, "0")
	}
	return durations.ReplaceAllString(text, "0")
}

// joined is one row for several idle steps.
func (x *index) joined(rows []Row) Row {
	out := Row{Step: rows[0].Step, LastStep: rows[len(rows)-1].Step, AtNS: rows[0].AtNS, Record: rows[0].Record}
	var kinds []string
	nodes, times := map[string][]sim.NodeID{}, map[string]int{}
	what := "idle"
	for _, row := range rows {
		r := x.trace.At(row.Record)
		kind := x.message(r, "")
		if r.Kind == sim.KindTimer {
			kind = "timer " + kind
		}
		if r.Kind != sim.KindTimer || len(row.Effects) > 0 {
			what = "as before"
		}
		kinds, nodes[kind] = appendNew(kinds, kind), appendNew(nodes[kind], r.Node)
		times[kind]++
		for _, c := range row.Changes {
			c.Field = row.Node + "." + c.Field
			out.Changes = addChange(out.Changes, c)
		}
	}
	for i, kind := range kinds {
		slices.Sort(nodes[kind])
		kinds[i] = fmt.Sprintf("%d× %s at %s", times[kind], kind, phrase.JoinNodes(nodes[kind], " "))
	}
	out.Text = what + ": " + strings.Join(kinds, ", ")
	out.Changes = slices.DeleteFunc(out.Changes, func(c Change) bool { return c.From == c.To })
	return out
}

// addChange continues an earlier change of the field, if that ends where this one begins.
func addChange(all []Change, c Change) []Change {
	i := slices.IndexFunc(all, func(old Change) bool { return old.Field == c.Field && old.To == c.From })
	if i < 0 {
		return append(all, c)
	}
	all[i].To = c.To
	return all
}
