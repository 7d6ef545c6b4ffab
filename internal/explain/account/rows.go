package account

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/internal/describe/faultindex"
	"distsim/internal/describe/nodenames"
	"distsim/internal/describe/story"
	"distsim/internal/describe/values"
	"distsim/internal/lazyregexp"
	"distsim/internal/plan/faultkind"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// rows describes the events from one record to another. The result is not nil.
func (x *index) rows(first, last uint64) []Row {
	rows := []Row{}
	phaseBegan := sim.Never
	for seq := first; seq <= last; seq++ {
		r := x.trace.At(seq)
		switch {
		case x.number[seq] > 0:
			rows = append(rows, x.step(r))
		case r.Kind == sim.KindBoot:
			rows = x.appendStart(rows, r)
		case r.Kind == sim.KindHeal && r.At == phaseBegan:
		case r.Kind == sim.KindFault || r.Kind == sim.KindHeal:
			rows = append(rows, x.faultRows(r)...)
		case r.Kind == sim.KindPhase && seq > x.first:
			rows = append(rows, x.phase(r))
			phaseBegan = r.At
		}
	}
	return rows
}

func (x *index) phase(r *sim.Record) Row {
	row := event(r, "The "+phrase.PhaseName(r.Text)+" begins")
	if l := x.result.Liveness; r.Text == "core" && l != nil {
		if plan := x.result.Plan; len(plan.Faults)+len(plan.Overrides) > 0 {
			row.Notes = []string{"faults end"}
		}
		row.Notes = append(row.Notes, "healthy: "+phrase.JoinNodes(l.Core, " "))
		if len(l.Stopped) > 0 {
			row.Notes = append(row.Notes, "stopped for the check: "+phrase.JoinNodes(l.Stopped, " "))
		}
	}
	return row
}

func event(r *sim.Record, text string) Row { return Row{AtNS: int64(r.At), Record: r.Seq, Text: text} }

// appendStart adds a first boot, if it shows or does anything. Nodes that start alike share a row.
func (x *index) appendStart(rows []Row, boot *sim.Record) []Row {
	row := event(boot, "starts")
	row.Node, row.Changes, row.Effects = boot.Node.String(), x.views[boot.Seq], x.effectTexts(boot)
	acts := slices.ContainsFunc(x.effects[boot.Seq], func(r *sim.Record) bool { return r.Kind != sim.KindWrite && r.Kind != sim.KindSync })
	if !acts && len(x.trace.Erased) == 0 {
		row.Effects = nil
	}
	if len(row.Changes)+len(row.Effects) == 0 {
		return rows
	}
	if n := len(rows) - 1; n >= 0 && rows[n].Step == 0 && rows[n].AtNS == row.AtNS && slices.Equal(rows[n].Changes, row.Changes) && slices.Equal(rows[n].Effects, row.Effects) {
		rows[n].Node += " " + row.Node
		rows[n].Text = "start"
		return rows
	}
	return append(rows, row)
}

// faultRows describes the beginning or end of a fault. A crash and its restart are steps instead.
func (x *index) faultRows(r *sim.Record) (rows []Row) {
	for _, f := range x.faults {
		switch {
		case f.Kind == "crash":
		case f.Fault == r.Seq && x.shown(f):
			text, note := x.teller.Event(r.Seq, x.finding.Subject)
			row := event(r, text)
			row.Fault = r.Seq
			if note != "" && x.resumed(f) == f.Ended {
				row.Notes = []string{note}
			}
			rows = append(rows, row)
		case r.Kind != sim.KindHeal || x.resumed(f) != r.Seq || !x.shown(f) || f.BeganAt == r.At:
		case f.Kind == "pause":
			rows = append(rows, event(r, "The pause of "+phrase.JoinNodes(f.Nodes, " ")+" ends"))
		case !faultkind.Is(f.Kind, faultkind.EndsWithRestart):
			began := phrase.Seconds(f.BeganAt)
			row := event(r, fmt.Sprintf("The %s fault of %s ends", strings.ReplaceAll(f.Kind, "_", " "), began))
			if jumps := x.clocks.Jumps(r.Seq); jumps != "" {
				row.Notes = []string{jumps}
			}
			rows = append(rows, row)
		}
	}
	return rows
}

// step describes one.
func (x *index) step(r *sim.Record) Row {
	row := event(r, "")
	row.Step, row.Node = x.number[r.Seq], r.Node.String()
	if r.Kind == sim.KindCrash {
		return x.crash(r, row)
	}
	read, known := x.values.Steps[r.Seq]
	if !known {
		read.Got = values.Shorten(r.Text, longestText)
	}
	row.Changes, row.Effects = x.merged(r.Node, x.views[r.Seq], read.Changes), x.effectTexts(r)
	switch {
	case r.Kind == sim.KindBoot && (r.Node == x.result.Auditor || r.Node == x.result.SetupClient):
		row.Text, row.Changes = "tries again", nil
	case r.Kind == sim.KindBoot:
		row = restart(row)
	case x.trace.NameOf(&r.Core) == "sim.wake":
		row.Text = x.wake(r)
	case x.trace.NameOf(&r.Core) == "sim.durable":
		row.Text = "continues after its sync"
	case r.Kind == sim.KindTimer:
		row.Text = "timer " + x.message(r, read.Got)
		if set := x.number[r.Cause]; set > 0 {
			row.Notes = []string{fmt.Sprintf("set in step %d", set)}
		}
	default:
		row.Text = "gets " + x.message(r, read.Got) + " from " + peer(r)
		row.Notes = x.journey(r)
		if read.NoReply && x.lastReceiver(r) == r.Peer {
			row.Notes = append(row.Notes, "not sent with env.Reply, so sim.Call still waits")
		}
	}
	row.Notes = append(row.Notes, x.clock(r)...)
	return row
}

// lastReceiver is that of the last message which the node of a step has sent before it.
func (x *index) lastReceiver(step *sim.Record) sim.NodeID {
	for _, r := range slices.Backward(x.trace.Records()[:step.Seq]) {
		if r.Kind == sim.KindSend && r.Node == step.Node {
			return r.Peer
		}
	}
	return 0
}

// restart words a row whose changes compare a node with what it was before its crash.
func restart(row Row) Row {
	row.Text = "restarts"
	isLoss := func(c Change) bool { return values.Change(c).IsLoss() }
	switch {
	case len(row.Changes) == 0:
	case !slices.ContainsFunc(row.Changes, func(c Change) bool { return !isLoss(c) }):
		row.Text = "restarts, and has lost"
	default:
		row.Notes = []string{"compared with before the crash"}
	}
	return row
}

// longestText is how many characters of a log line, an operation or a message are shown.
const longestText = 320

// wake says why a Proc continues, as far as a timeout can be told from the end of a sleep.
func (x *index) wake(r *sim.Record) string {
	set := x.trace.At(r.Cause)
	if set == nil {
		return "wakes up"
	}
	hidden := func(f *faultindex.Fault) bool {
		return f.Ended != 0 && f.EndedAt == r.At && f.Hits(r.Node) && x.silences(f)
	}
	switch read := x.values.Steps[r.Seq]; {
	case read.Calling, x.timesOut(r) && !read.Slept:
		return "wakes up after " + span(r.At-set.At) + " without a reply"
	case slices.ContainsFunc(x.faults, hidden): // its time is that of a pause which no row shows
		return "wakes up"
	}
	return "wakes up after " + span(r.At-set.At)
}

// timesOut reports whether a record wakes a Proc that has done nothing since it sent a message.
func (x *index) timesOut(r *sim.Record) bool {
	effects := x.effects[r.Cause]
	waits := r.Kind == sim.KindTimer && x.trace.NameOf(&r.Core) == "sim.wake" && len(effects) > 0 && effects[len(effects)-1].Kind == sim.KindSend
	later := x.callsAfter(r.Node, r.Cause)
	return waits && len(later) > 0 && later[0].Seq == r.Seq
}

func (x *index) crash(r *sim.Record, row Row) Row {
	row.Text = cmp.Or(r.Text, "crashes")
	if in := x.trace.At(r.Cause); x.number[r.Cause] > 0 && in.Node == r.Node && in.Kind != sim.KindCrash {
		row.Notes = []string{fmt.Sprintf("during step %d", x.number[r.Cause])}
	}
	for _, f := range x.faults {
		if f.Kind == "crash" && f.BeganAt == r.At && f.Hits(r.Node) {
			row.Fault = f.Fault
			if f.Ended != 0 {
				row.Notes = append(row.Notes, "for "+span(f.EndedAt-r.At))
			}
		}
	}
	for _, e := range x.trace.Erased {
		if e.Crash == r.Seq {
			row.Effects = append(row.Effects, "the crash erased "+e.Words)
		}
	}
	return row
}

// message puts the type of a record's message before its fields.
func (x *index) message(r *sim.Record, fields string) string {
	return phrase.WithFields(phrase.TypeName(x.trace.NameOf(&r.Core)), fields)
}

func peer(r *sim.Record) string {
	if r.Peer == r.Node {
		return "itself"
	}
	return r.Peer.String()
}

// journey says which step sent a message, unless that is the one before, and what happened on its way.
func (x *index) journey(r *sim.Record) (notes []string) {
	send := x.trace.At(r.Cause)
	if first := x.repeats(r); first != nil && x.number[first.Seq] > 0 {
		return []string{fmt.Sprintf("a duplicate of step %d", x.number[first.Seq])}
	}
	if n := x.number[send.Cause]; n == 0 && x.number[r.Seq] > 1 {
		notes = append(notes, "sent at "+phrase.Seconds(send.At))
	} else if n != x.number[r.Seq]-1 {
		notes = append(notes, fmt.Sprintf("sent in step %d", n))
	}
	if x.late(r) {
		notes = append(notes, "late: took "+span(r.At-send.At))
	}
	if by := x.overtaker(r); by != nil {
		notes = append(notes, fmt.Sprintf("overtaken by step %d", x.number[by.Seq]))
	}
	if r.Text != send.Text {
		notes = append(notes, "corrupted on its way")
	}
	return notes
}

// late reports whether a message has taken longer than any does without a fault.
func (x *index) late(delivery *sim.Record) bool {
	return x.values.Steps != nil && delivery.At-x.trace.At(delivery.Cause).At > sim.Time(x.values.Latency)
}

// overtaker is the first delivery of a later message on the same link, if that comes earlier.
func (x *index) overtaker(delivery *sim.Record) *sim.Record {
	for _, r := range x.callsAfter(delivery.Node, delivery.Cause) {
		if r.Seq >= delivery.Seq {
			break
		}
		if r.Kind == sim.KindDeliver && r.Peer == delivery.Peer && r.Cause > delivery.Cause {
			return r
		}
	}
	return nil
}

// clock has the readings of a node's clocks, if a fault has made them wrong.
func (x *index) clock(r *sim.Record) (notes []string) {
	reading := x.clocks.Read(r.Node, r.Seq, r.At)
	if !reading.Exact() {
		notes = append(notes, "its clock reads "+x.clocks.Describe(reading))
	}
	if !x.clocks.Exact() && (r.Local-time.Duration(r.At)).Abs() >= time.Millisecond {
		notes = append(notes, "Elapsed is "+phrase.Seconds(r.Local))
	}
	return notes
}

// span prints a duration to three digits.
func span(t sim.Time) string {
	unit := time.Duration(1)
	for time.Duration(t) >= 1000*unit {
		unit *= 10
	}
	return time.Duration(t).Round(unit).String()
}

// violation is the last row, in the words of the run's summary.
func (x *index) violation() Row {
	f := x.finding
	row := Row{AtNS: int64(f.At), Record: x.end, Text: f.Detail}
	var summary []story.Step
	if len(f.Ops) > 0 {
		summary = x.teller.Anomaly(f.Violation, f.Ops, f.Cycle).Steps
	}
	for _, s := range summary {
		if s.Impossible {
			row = Row{AtNS: s.AtNS, Record: s.Record, Text: s.Text}
		}
		if s.Impossible && s.Note != "" {
			row.Notes = []string{s.Note}
		}
	}
	if isUnanswered(f) { // the steps go on after its invocation
		row.AtNS = max(row.AtNS, int64(x.trace.At(x.end).At))
	}
	if clocks := x.clocks.AtEvent(row.Record, sim.Time(row.AtNS)); clocks != "" {
		row.Notes = append(row.Notes, "clocks: "+nodenames.Of(x.trace).In(clocks))
	}
	return row
}

var stepInNote = lazyregexp.New(`(in )?step (\d+)$`)

// dateHiddenSteps has the notes of a stall give the time of a step that no row shows, in place of its number.
func (x *index) dateHiddenSteps(a *Account) {
	if a.Stall == nil {
		return
	}
	hidden := map[string]sim.Time{}
	shown := slices.DeleteFunc(slices.Concat(a.Rows, a.Stall.Rows), func(r Row) bool { return strings.HasSuffix(r.Text, "not shown") })
	for seq, n := range x.number {
		if !slices.ContainsFunc(shown, func(r Row) bool { return r.Step <= n && n <= max(r.Step, r.LastStep) }) {
			hidden[strconv.Itoa(n)] = x.trace.At(seq).At
		}
	}
	for _, row := range a.Stall.Rows {
		for i, note := range row.Notes {
			m := stepInNote.FindStringSubmatch(note)
			if m == nil {
				continue
			}
			if at, is := hidden[m[2]]; is {
				words := "a step at "
				if m[1] != "" {
					words = "at "
				}
				row.Notes[i] = strings.TrimSuffix(note, m[0]) + words + phrase.Seconds(at)
			}
		}
	}
}

// polish puts the names of nodes and times of day into the texts.
func (x *index) polish(a *Account) {
	names := nodenames.Of(x.trace)
	polish := func(text string) string { return names.In(x.clocks.In(text)) }
	all := func(texts []string) {
		for i := range texts {
			texts[i] = polish(texts[i])
		}
	}
	all(a.Notes)
	s := cmp.Or(a.Stall, &Stall{})
	for _, rows := range [][]Row{a.Rows, s.Rows, s.States, s.Exchange} {
		for i := range rows {
			r := &rows[i]
			r.Node, r.Text = names.In(r.Node), polish(r.Text)
			all(r.Notes)
			all(r.Effects)
			for j, c := range r.Changes {
				r.Changes[j] = Change{polish(c.Field), polish(c.From), polish(c.To)}
			}
		}
	}
}
