// Package outline tells a failure in a few rows, and tests by reruns which faults it needs. Every report of a
// failure begins with its outline. [Of] builds one, and [Text] prints it.
//
// The rows are the needed faults with what they dropped, delayed or erased; the new leaders; the operations; the changes of
// Views and items that set the run apart; earlier violations; and the violation. Only the faults are tested. Story.Tested
// says with what result.
//
// To add a kind of row, write a method that calls builder.add, and list it in sources.go. Both go test and simctl print
// the rows that [Of] returns, so nothing else has to change.
//
//   - sources.go: the list of all kinds of rows, for handlers and for guests
//   - outline.go: how the rows are chosen and put in order
//   - needed.go: the reruns that test which faults are needed
//   - stop.go: the rerun that tests whether it matters that the liveness check stops servers
//   - faults.go: the rows of faults and of their effects
//   - clocks.go: the readings of skewed clocks
//   - crashes.go: the rows of the last messages before crashes
//   - events.go: the rows of leaders, operations and earlier violations
//   - states.go, snapshots.go: the rows of changes of state
//   - guests.go: the rows of the calls and log lines of programs with sockets
//   - stall.go: the rows of the way into a stall
//   - lag.go: the note on a new leader that is behind
//   - text.go: the layout
package outline

import (
	"cmp"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/internal/describe/faultindex"
	"distsim/internal/describe/follow"
	"distsim/internal/describe/nodenames"
	"distsim/internal/describe/story"
	"distsim/internal/describe/values"
	"distsim/internal/describe/wallclock"
	"distsim/internal/run"
	"distsim/internal/run/extent"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// Options bound the reruns.
type Options struct {
	Budget uint64      // records of all reruns together; 0: 150,000, or none for a run with guests
	Stop   func() bool // asked between runs; nil: never
}

// Of returns the outline of a run that has its records; nil if the property is not violated. If the subject's Run is
// nil, nothing is tested.
func Of(s reduce.Subject, r *run.Result, property string, o Options) *story.Story {
	if o.Stop != nil && o.Stop() {
		s.Run = nil
	}
	stories := r.Stories()
	i := slices.IndexFunc(stories, func(s *story.Story) bool { return s.Property == property })
	at := slices.IndexFunc(r.Properties, func(p run.Property) bool { return p.Name == property })
	if i < 0 || at < 0 || r.Properties[at].Finding == nil || len(stories[i].Steps) == 0 {
		return nil
	}
	b := &builder{
		packets: r.Evidence().Packets, subject: s, result: r, finding: r.Properties[at].Finding, trace: r.Trace, summary: stories[i],
		teller: story.New(r.Trace, r.Servers, r.Clients), names: nodenames.Of(r.Trace), clocks: wallclock.Of(r.Trace),
	}
	b.faults = b.teller.Faults()
	_, b.last = extent.Span(r, b.finding)
	if b.finding.Verdict == checker.Stalled {
		b.last = max(b.last, b.end().Record)
	}
	b.needs = b.test(o)
	out := *b.summary
	out.Tested = b.needs.sentence()
	out.Steps = b.steps()
	out.Waits = b.withoutOtherItems(out.Waits)
	out.MoreFaults = b.hiddenFaults(out.Steps)
	if b.needs.tested && b.needs.each && !b.needs.chance && !b.needs.pinned {
		out.Needed = b.needs.count
	}
	b.nameLives(&out)
	return &out
}

// A builder is an outline in the making.
type builder struct {
	subject reduce.Subject
	result  *run.Result
	finding *run.Finding
	trace   *sim.Trace
	summary *story.Story // that the trace alone gives
	teller  *story.Teller
	faults  faultindex.Index
	names   *nodenames.Names
	clocks  *wallclock.Clocks
	values  values.Result
	stall   *stall          // nil unless nodes of the user's own have stalled
	grant   []follow.Remark // of guests: see unreadGrant
	packets bool            // the messages of the trace are packets, which say little; see traits.Evidence

	last  uint64 // the record that completes the violation
	needs needs
	rows  []row
}

// A row is a step of the outline, and how much it matters.
type row struct {
	story.Step
	rank rank
}

// A rank says which rows give way first if there are too many: the lowest.
type rank int

const (
	background rank = iota
	ofState
	ofLeader
	ofSummary
	ofEffect
	ofFault
)

// mostRows is how many an outline has before its violation.
const mostRows = 14

// end is the row of the violation.
func (b *builder) end() story.Step { return b.summary.Steps[len(b.summary.Steps)-1] }

// steps collects the rows. Of two for one record, the first stays, unless the second is a fault.
func (b *builder) steps() []story.Step {
	b.collect()
	slices.SortStableFunc(b.rows, func(x, y row) int { return cmp.Or(cmp.Compare(y.rank, x.rank), cmp.Compare(y.Record, x.Record)) })
	var steps []story.Step
	b.rows = b.rows[:min(len(b.rows), mostRows)]
	for _, r := range b.rows {
		steps = append(steps, r.Step)
	}
	slices.SortFunc(steps, func(x, y story.Step) int { return cmp.Compare(x.Record, y.Record) })
	if b.packets {
		steps = b.withoutRepeats(steps)
	}
	for i := range steps {
		steps[i].Note = joined(steps[i].Note+b.sentBeforeCrash(steps[i]), b.origin(steps[i]))
	}
	end := b.end()
	if r := b.trace.At(end.Record); b.teller.Belated(r.Seq) && b.finding.Verdict != checker.Stalled && !b.packets {
		end.Note = joined(end.Note, b.journey(r))
	}
	end.Note = cmp.Or(joined(end.Note, b.lag()), b.lastChanges())
	steps = append(steps, end)
	if b.needs.tested {
		steps[len(steps)-1].Clocks = "" // the summary has guessed
		b.showClocks(steps)
	}
	return steps
}

// add makes a row of a record. The note may be empty. It replaces the IDs of nodes by their names, and prints wall-clock times.
// Below the rank ofEffect, a row of guests is dropped if it is about another key or comes after the violation.
func (b *builder) add(record uint64, text, note string, rank rank) {
	if text == "" {
		return
	}
	polish := func(text string) string { return b.names.In(b.clocks.In(text)) }
	b.addStep(story.Step{AtNS: int64(b.trace.At(record).At), Record: record, Text: polish(text), Note: polish(note), Map: b.teller.Map(record)}, rank)
}

func (b *builder) addStep(s story.Step, rank rank) {
	s.Fault = false
	if r := b.trace.At(s.Record); b.packets && r.Kind == sim.KindBoot && r.Inc > 1 {
		s.Note = b.restartNote(r)
	}
	i := slices.IndexFunc(b.rows, func(r row) bool { return r.Record == s.Record })
	switch {
	case s.Record == b.end().Record, rank < ofEffect && (b.isAboutOtherItem(s) || b.isBystander(s)):
	case i < 0:
		b.rows = append(b.rows, row{s, rank})
	case rank == ofFault:
		b.rows[i] = row{s, rank}
	}
}

// addFault makes a row of a record for a fault, which may have another record. It marks the row if the fault was tested.
func (b *builder) addFault(fault, record uint64, text, note string) {
	b.add(record, text, note, ofFault)
	if i := slices.IndexFunc(b.rows, func(r row) bool { return r.Record == record && r.rank == ofFault }); i >= 0 {
		b.rows[i].Fault = slices.Contains(b.needs.marked, fault)
	}
}

// addSummary takes over the steps of the summary. Its faults are guesses, which only count if earlier ones were not tested.
func (b *builder) addSummary() {
	for _, s := range b.summary.Steps[:len(b.summary.Steps)-1] {
		if b.stall != nil && strings.HasSuffix(s.Note, " not left it yet") { // a second holder is not the violation
			s.Note = ""
		}
		switch r := b.trace.At(s.Record); {
		case b.isRoutine(s):
		case !b.needs.tested:
			b.addStep(s, ofSummary)
		case b.needs.earlier > 0 && b.isPlanned(s.Record):
			s.Fault, s.Clocks = false, ""
			b.addStep(s, ofSummary)
		case b.isPlanned(s.Record), r.Kind == sim.KindBoot && r.Inc == 1 && strings.HasSuffix(s.Text, " starts"):
		case b.isBareMessage(s):
			s.Clocks, s.Note = "", b.changes(r)
			if s.Note != "" {
				b.addStep(s, ofState)
			}
		default:
			s.Clocks = ""
			b.addStep(s, ofSummary)
		}
	}
}

// isBareMessage reports whether a step of the summary only says that a handler has sent or received a message.
func (b *builder) isBareMessage(s story.Step) bool {
	node := b.names.In(b.trace.At(s.Record).Node.String())
	bare := strings.HasPrefix(s.Text, node+" receives from ") || strings.HasPrefix(s.Text, node+" sends to ")
	return bare && s.Note == "" && b.finding.Verdict != checker.Stalled && b.result.Evidence().Messages
}

// isPlanned reports whether a record begins or ends a fault of the plan that the outline does not name. If the failure
// without any fault is another one, the summary's faults may still be the cause of this one.
func (b *builder) isPlanned(record uint64) bool {
	if b.needs.moved && b.needs.count == 0 {
		return false
	}
	return slices.ContainsFunc(b.faults, func(f *faultindex.Fault) bool {
		return (f.IsAt(record) || f.Ended == record) && b.needs.planned[f.Fault] && !b.needs.names(f)
	})
}

// nameLives rewords a violation between a server and itself before a restart.
func (b *builder) nameLives(s *story.Story) {
	end := &s.Steps[len(s.Steps)-1]
	for _, r := range b.trace.Records()[:b.last] {
		if r.Kind != sim.KindBoot || r.Inc == 1 {
			continue
		}
		name := b.names.In(r.Node.String())
		for _, text := range []*string{&s.Headline, &s.Detail, &end.Text, &end.Note} {
			*text = strings.Replace(*text+" ", name+" and "+name+" ", name+" and the restarted "+name+" ", 1)
			*text = strings.TrimSuffix(*text, " ")
		}
	}
}

// First returns the stories of a run with an outline first, in place of that of its property.
func First(outline *story.Story, all []*story.Story) []*story.Story {
	others := slices.DeleteFunc(slices.Clone(all), func(s *story.Story) bool { return s.Property == outline.Property })
	return slices.Insert(others, 0, outline)
}
