package simtest

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"distsim/checker"
	"distsim/internal/describe/activity"
	"distsim/internal/describe/nodenames"
	"distsim/internal/describe/story"
	"distsim/internal/describe/transcript"
	"distsim/internal/describe/wallclock"
	"distsim/internal/explain/outline"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/plan/faultkind"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

const (
	recordsShown = 20

	toldBefore = 100 * time.Millisecond // of a finding, if it names no earlier operation
	mostLines  = 120                    // of a transcript
	headLines  = 10                     // of those, from its beginning
)

// Report describes the run in several lines. For a failed run it gives the violated property, the
// events that led to the violation, the injected faults, the last trace records and the trace hash.
func (o *Outcome) Report() string { return o.write(false, math.MaxInt32) }

// report is Report in lines that fit a terminal; with whole, a transcript replaces the last records. If the run was shrunk, report
// describes only the shrunk counterexample, and the footer describes the original.
func (o *Outcome) report(whole bool) string { return o.write(whole, textWidth) }

func (o *Outcome) write(whole bool, width int) string {
	m := &message{o: o, whole: whole, width: width, names: nodenames.Of(o.World.Trace())}
	switch {
	case !o.Failed():
		m.line(0, "%v", o)
		if whole {
			m.faults(o.World.Trace().Len)
			for _, d := range o.Result.Coverage.Remarks() {
				m.line(1, "note: %v", d)
			}
			for _, note := range o.Result.Coverage.LateLines() {
				m.line(1, "late: %s", note)
			}
		}
	case o.small != nil:
		m.counterexample(o.small)
	default:
		m.failure(o.Findings[0], whole)
	}
	if o.Failed() && hanglimit.Reached(o.Findings[0].Property, o.Findings[0].Detail) {
		m.line(1, "ERROR: %s", hanglimit.Remedy)
	}
	if o.Failed() && o.Result.Evidence().Stacks && !whole { // their stacks, calls and records are long
		return fitted(m.String(), width)
	}
	return m.String()
}

// failure describes a run that has no explanation.
func (m *message) failure(first Finding, whole bool) {
	o := m.o
	if told, f := o.outlined(); told != nil {
		m.outline(outline.Text(told, f, m.width))
		m.line(0, "\n%s, seed %d", first.head(), o.Plan.Seed)
		m.age(o.Result)
	} else {
		m.summary(first)
	}
	m.evidence(first)
	if o.screen > 0 {
		m.line(1, behindV, "the faults, the last events and the totals")
		m.WriteString(indented("  ", o.facts()))
		return
	}
	until := cmp.Or(first.Seq, o.World.Trace().Len)
	m.appendix(1, o.World.Trace(), until)
	m.faults(until)
	if whole {
		m.transcript(first)
		if steps := o.account.Section("Counterexample", textWidth); steps != "" {
			m.line(0, "\n%s", steps)
		}
	} else if !o.withoutRecords {
		m.records(until)
	}
	m.WriteString(indented("  ", o.facts()))
}

// outlined is the outline of a failed run and its finding; nil without records.
func (o *Outcome) outlined() (*story.Story, *run.Finding) {
	r := cmp.Or(o.record, o.Result)
	i := slices.IndexFunc(r.Findings, func(f run.Finding) bool { return f.Property == o.Findings[0].Property })
	if i < 0 || o.stories == nil {
		return nil, nil
	}
	if o.outline != nil {
		return o.outline, &r.Findings[i]
	}
	return outline.Of(reduce.Subject{}, r, o.Findings[0].Property, outline.Options{}), &r.Findings[i]
}

// summary describes a failure without an outline.
func (m *message) summary(first Finding) {
	m.line(0, "%s, seed %d", first.head(), m.o.Plan.Seed)
	m.age(m.o.Result)
	m.mistakes(1)
	if m.o.modified != "" {
		m.line(1, "%s", m.o.modified)
	}
	told := story.OfResult(checker.Result{Verdict: first.Verdict, Detail: first.Detail, Ops: first.Ops, Cycle: first.Cycle})
	if told.Cycle == nil {
		m.line(1, "%s", first.Detail)
		return
	}
	for _, line := range append(told.Cycle.Lines(), told.Meaning) {
		m.line(0, "%s", line)
	}
}

// hints may account for the whole failure.
func (m *message) hints() {
	m.mistakes(0)
	if m.o.modified != "" {
		m.line(0, "%s", strings.ReplaceAll(m.o.modified, "\n", " "))
	}
}

func (m *message) mistakes(depth int) {
	if late := recordedLate(m.o); late != "" {
		m.line(depth, "check this first: %s", late)
	}
	for _, x := range m.o.mistakes {
		if x.String() != m.o.Findings[0].Detail {
			m.line(depth, "check this first: %v", x)
		}
	}
}

// appendix writes when the test commands of Antithesis ran, and which lookups have failed.
func (m *message) appendix(depth int, t *sim.Trace, until uint64) {
	for _, line := range guesttrace.Appendix(t, until) {
		m.line(depth, "%s", line)
	}
}

// age explains why the events of a run with aged servers begin so late.
func (m *message) age(r *run.Result) {
	if c := r.Coverage; c != nil && c.Started != nil && c.Started.Aged > 0 {
		m.line(1, "the servers were first left idle for %v on purpose, to reach their timers", time.Duration(c.Started.OldestNS))
	}
}

// facts are the lines that end the description of a failed run: its other findings and its trace hash.
func (o *Outcome) facts() string {
	var m message
	for _, f := range o.Findings[1:] {
		m.line(0, "also: %v", f)
	}
	m.WriteString(o.outsideModel())
	m.line(0, "trace hash %016x (%s, %s simulated)", o.Hash(), count(int(o.World.Events()), "event"), phrase.Seconds(o.World.Now()))
	return m.String()
}

// outsideModel is the line of a run that proves nothing, or "".
func (o *Outcome) outsideModel() string {
	if o.Result.OutsideModel == nil {
		return ""
	}
	return fmt.Sprintf("the plan is outside the fault model, so the failure may not be a bug: %v\n", o.Result.OutsideModel)
}

// indented puts a margin before each line of a text.
func indented(margin, text string) string {
	var s strings.Builder
	for line := range strings.Lines(text) {
		s.WriteString(margin + line)
	}
	return s.String()
}

// message is text in the making.
type message struct {
	strings.Builder
	o     *Outcome
	whole bool             // stacks are not cut
	width int              // of an outline
	names *nodenames.Names // for the texts of records; summaries and findings have them
}

// line writes one, or several if the text has some.
func (m *message) line(indent int, format string, args ...any) {
	margin := strings.Repeat("  ", indent)
	text := strings.ReplaceAll(fmt.Sprintf(format, args...), "\n", "\n"+margin)
	fmt.Fprintf(m, "%s%s\n", margin, text)
}

// count is how many there are, in words: no faults, 1 fault, 2 faults.
func count(n int, what string) string {
	if n == 0 {
		return "no " + what + "s"
	}
	return english.Plural(n, what)
}

// evidence shows what the finding rests on.
func (m *message) evidence(f Finding) {
	if len(f.Ops) > 0 {
		m.operations(f.Ops)
	}
	room := guestLines
	if m.o.screen > 0 {
		room = max(m.o.screen-strings.Count(m.String(), "\n")-2, leastStack)
	}
	m.stack(f.Stack, room)
}

// longestEvidence is how many characters of an operation or a record are shown. A result can be a list of thousands.
const longestEvidence = 1000

// operations tells them in the order in which they were asked.
func (m *message) operations(ops []history.Op) {
	const widestColumn = 120 // a longer operation does not push the times of the others aside
	ops = slices.SortedFunc(slices.Values(ops), func(a, b history.Op) int { return cmp.Compare(a.Invoked, b.Invoked) })
	width := 0
	for _, op := range ops {
		if n := len(op.String()); n <= widestColumn {
			width = max(width, n)
		}
	}
	m.line(1, "operations:")
	for _, op := range ops {
		m.line(2, "%-*v  %s", width, phrase.Cut(op.String(), longestEvidence), span(op))
	}
}

// span is when an operation was asked and answered.
func span(op history.Op) string {
	switch {
	case op.Outcome == history.OK:
		return fmt.Sprintf("%s to %s", phrase.Seconds(op.InvokedAt), phrase.Seconds(op.ReturnedAt))
	case op.Note != "":
		return fmt.Sprintf("from %s (%.200s)", phrase.Seconds(op.InvokedAt), op.Note)
	}
	return fmt.Sprintf("from %s", phrase.Seconds(op.InvokedAt))
}

// faults lists what struck before the finding, as plans write it. Only a run
// with records knows.
func (m *message) faults(until uint64) {
	tr := m.o.World.Trace()
	if m.o.endsInStorm() { // some seeds inject a fault every few messages
		return
	}
	titled := false
	records := tr.Records()
	for i := range records {
		r := &records[i]
		if r.Seq > until || r.Kind != sim.KindFault && r.Kind != sim.KindSkip {
			continue
		}
		if !titled {
			m.line(1, "faults:")
			titled = true
		}
		how := ""
		if r.Kind == sim.KindSkip {
			how = "skipped: "
		} else if tookNoPacket(tr, r) {
			how = "no packet matched: "
		}
		m.line(2, "%s  %s%s", phrase.Seconds(r.At), how, m.names.In(r.Text))
	}
}

// tookNoPacket reports whether a record is that of a fault on a connection which has found none.
func tookNoPacket(tr *sim.Trace, fault *sim.Record) bool {
	kind, _, _ := strings.Cut(fault.Text, ":")
	took := func(s sim.Struck) bool { return s.Fault == fault.Seq && len(s.Nodes) > 0 }
	return faultkind.Is(kind, faultkind.Connection) && !slices.ContainsFunc(tr.Struck, took)
}

// records shows the last ones up to the finding: of the whole trace, or of what
// the flight ring still holds. Draws are left out; what they decide is there.
func (m *message) records(until uint64) {
	tr := m.o.World.Trace()
	rs := tr.Records()
	if len(rs) == 0 {
		rs = tr.Last(int(min(tr.Len, 1<<14)))
	}
	var last []string
	clocks := wallclock.Of(tr)
	guests, routine := guesttrace.EvidenceOf(tr).Packets, routineLines(tr, until)
	for i := len(rs) - 1; i >= 0 && len(last) < recordsShown; i-- {
		if r := &rs[i]; r.Seq <= until && r.Kind != sim.KindDraw && !(guests && guesttrace.Noise(tr, r)) && !routine[r.Seq] {
			last = append(last, phrase.Cut(m.names.In(clocks.In(tr.Describe(r))), longestEvidence))
		}
	}
	if len(last) == 0 {
		return
	}
	m.line(1, "last %d trace records up to the failure (of %d):", len(last), tr.Len)
	for _, l := range slices.Backward(last) {
		m.line(2, "%s", l)
	}
}

// routineLines are the records of guests' log lines that say nothing about a failure, such as those of every boot.
func routineLines(tr *sim.Trace, until uint64) map[uint64]bool {
	lines := map[uint64]bool{}
	if !guesttrace.EvidenceOf(tr).Packets {
		return lines
	}
	for _, e := range activity.Of(tr, until) {
		lines[e.Seq] = e.Routine && e.Kind == sim.KindLog
	}
	return lines
}

// transcript tells the run from the first operation that the finding names, or from a
// while before it, up to where it came to light.
func (m *message) transcript(f Finding) {
	from := f.At - sim.Time(toldBefore)
	for _, op := range f.Ops {
		from = min(from, sim.Time(op.InvokedAt))
	}
	var text strings.Builder
	o := transcript.Options{From: max(0, from), To: f.At}
	if err := transcript.Write(&text, m.o.World.Trace(), o); err != nil {
		m.line(1, "cannot write the transcript: %v", err)
		return
	}
	lines := strings.Split(strings.TrimSpace(text.String()), "\n")
	m.line(1, "transcript from %s to %s:", phrase.Seconds(o.From), phrase.Seconds(o.To))
	for i, l := range lines {
		if cut := len(lines) - mostLines; i >= headLines && i < headLines+cut {
			if i == headLines {
				m.line(0, "… %s omitted", count(cut, "line"))
			}
			continue
		}
		m.line(0, "%s", l)
	}
}
