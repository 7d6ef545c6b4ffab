package simtest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/transcript"
)

const (
	recordsShown = 20
	stackShown   = 24 // lines

	toldBefore = 100 * time.Millisecond // of a finding, if it names no earlier operation
	mostLines  = 120                    // of a transcript
	headLines  = 10                     // of those, from its beginning
)

// Report is everything a person needs to understand a failed run, in lines: the
// property that does not hold with instant and evidence, the faults that
// struck, the records that led there, and the hash that a replay must have.
func (o *Outcome) Report() string { return o.report(false) }

// report is the same, and if it is to be the whole story, with a transcript in place of the
// last records.
func (o *Outcome) report(whole bool) string {
	m := &message{o: o}
	if !o.Failed() {
		m.line(0, "%v", o)
		if whole {
			m.faults(o.World.Trace().Len)
		}
		return m.String()
	}
	first := o.Findings[0]
	m.opening(first)
	if o.small != nil && o.small.why != "" {
		if first.Stack != "" {
			m.evidence(first)
		}
		for _, f := range o.Findings[1:] {
			m.line(1, "also: %v", f)
		}
		m.hash()
		return m.String()
	}
	m.story()
	m.line(1, "%s", first.Detail)
	m.evidence(first)
	for _, f := range o.Findings[1:] {
		m.line(1, "also: %v", f)
	}
	until := first.Seq
	if until == 0 {
		until = o.World.Trace().Len
	}
	m.faults(until)
	if whole {
		m.transcript(first)
	} else {
		m.records(until)
	}
	if out := o.Result.OutsideModel; out != nil {
		m.line(1, "the plan lies outside the fault model, so the system has promised nothing about it: %v", out)
	}
	m.hash()
	return m.String()
}

// opening is the verdict and the explanation. A shrunk counterexample is another run than the
// original, with other times and operations, so each gets a heading.
func (m *message) opening(first Finding) {
	o := m.o
	shrunk := o.small != nil && o.small.plan != ""
	if shrunk {
		m.line(0, "%s %v, seed %d", first.Property, first.Verdict, o.Plan.Seed)
	} else {
		m.line(0, "%s, seed %d", first.head(), o.Plan.Seed)
	}
	if o.modified != "" {
		m.line(1, "%s", o.modified)
	}
	if shrunk {
		m.line(0, "\nShrunk counterexample (%v):", o.small.size)
	}
	if o.small != nil && o.small.why != "" {
		m.line(1, "%s", o.small.why)
	}
	if shrunk {
		m.WriteString(o.small.plan)
		m.line(0, "\nOriginal run (%v at %v):", first.Verdict, first.At)
	}
}

// hash is what a replay must have.
func (m *message) hash() {
	m.line(1, "trace hash %016x after %d events, %v of virtual time", m.o.Hash(), m.o.World.Events(), m.o.World.Now())
}

// message is text in the making.
type message struct {
	strings.Builder
	o *Outcome
}

// line writes one, or several if the text has some.
func (m *message) line(indent int, format string, args ...any) {
	margin := strings.Repeat("  ", indent)
	text := strings.ReplaceAll(fmt.Sprintf(format, args...), "\n", "\n"+margin)
	fmt.Fprintf(m, "%s%s\n", margin, text)
}

// count is how many there are, in words: no faults, 1 fault, 2 faults.
func count(n int, what string) string {
	switch n {
	case 0:
		return "no " + what + "s"
	case 1:
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}

// story tells in a few steps how it came about.
func (m *message) story() {
	if len(m.o.stories) == 0 {
		return
	}
	var text strings.Builder
	if err := m.o.stories[0].WriteText(&text, 0); err == nil { // a Builder takes everything
		m.line(1, "%s", strings.TrimSpace(text.String()))
	}
}

// evidence shows what the finding rests on.
func (m *message) evidence(f Finding) {
	if len(f.Ops) > 0 {
		m.operations(f.Ops)
	}
	if f.Stack != "" {
		m.line(1, "stack:")
		for _, l := range trimStack(f.Stack) {
			m.line(2, "%s", l)
		}
	}
}

// operations tells them in the order in which they were asked.
func (m *message) operations(ops []history.Op) {
	ops = slices.SortedFunc(slices.Values(ops), func(a, b history.Op) int { return cmp.Compare(a.Invoked, b.Invoked) })
	width := 0
	for _, op := range ops {
		width = max(width, len(op.String()))
	}
	m.line(1, "operations:")
	for _, op := range ops {
		m.line(2, "%-*v  %s", width, op, span(op))
	}
}

// span is when an operation was asked and answered.
func span(op history.Op) string {
	if op.Outcome == history.OK {
		return fmt.Sprintf("%v to %v", op.InvokedAt, op.ReturnedAt)
	}
	return fmt.Sprintf("from %v", op.InvokedAt)
}

// faults lists what struck before the finding, as plans write it. Only a run
// with records knows.
func (m *message) faults(until uint64) {
	tr := m.o.World.Trace()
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
		}
		m.line(2, "at %v %s%s", r.At, how, r.Text)
	}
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
	for i := len(rs) - 1; i >= 0 && len(last) < recordsShown; i-- {
		if r := &rs[i]; r.Seq <= until && r.Kind != sim.KindDraw {
			last = append(last, tr.Describe(r))
		}
	}
	if len(last) == 0 {
		return
	}
	m.line(1, "the last %d records until then, of %d in all:", len(last), tr.Len)
	for _, l := range slices.Backward(last) {
		m.line(2, "%s", l)
	}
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
		m.line(1, "there is no transcript: %v", err)
		return
	}
	lines := strings.Split(strings.TrimSpace(text.String()), "\n")
	m.line(1, "transcript from %v to %v:", time.Duration(o.From), time.Duration(o.To))
	for i, l := range lines {
		if cut := len(lines) - mostLines; i >= headLines && i < headLines+cut {
			if i == headLines {
				m.line(0, "… %s left out", count(cut, "line"))
			}
			continue
		}
		m.line(0, "%s", l)
	}
}

// trimStack keeps the frames between the panic and who called the code under test:
// the scheduler, a Proc, or what asks Check and Judge.
func trimStack(stack string) []string {
	lines := strings.Split(strings.TrimSpace(stack), "\n")
	for i := len(lines) - 1; i >= 0; i-- {
		if strings.HasPrefix(lines[i], "panic(") {
			lines = lines[min(i+2, len(lines)):]
			break
		}
	}
	for i, l := range lines {
		if slices.ContainsFunc(callers(), func(caller string) bool { return strings.HasPrefix(l, caller) }) {
			lines = lines[:i]
			break
		}
	}
	return lines[:min(len(lines), stackShown)]
}

func callers() []string {
	return []string{"distsim/sim.(*World).step(", "distsim/sim.(*Proc).body(",
		"distsim/sim/simtest.Config.askCheck(", "distsim/sim/simtest.Config.build.", "distsim/sim/run.(*Trial)."}
}
