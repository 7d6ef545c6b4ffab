package export

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"distsim/checker"
	"distsim/internal/describe/causalslice"
	"distsim/internal/run"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// mostSteps is how many messages and notes a diagram has: pages and issues show no more.
const mostSteps = 100

// sequence is a Mermaid diagram.
type sequence struct {
	lines []drawing
	cast  []sim.NodeID // who appears
}

// drawing is a line of a diagram.
type drawing struct {
	text  string
	all   bool // a note over all machines
	times int  // how often a message was lost, with only other losses between; 0: it was not
}

// mermaid writes a sequence diagram: what a violation rests on, how a run ends that stalls, or how one
// begins that keeps its promises. Its first lines say what is left out.
func mermaid(w io.Writer, r *Run) error {
	x := r.Result
	finding := culprit(r)
	shown, scope := scene(x, finding)
	s := &sequence{}
	for _, r := range shown {
		s.step(x.Trace, r)
	}
	if finding != nil {
		s.finding(finding)
	}
	if len(s.cast) == 0 {
		s.cast = slices.Concat(x.Servers, x.Clients)
	}
	if len(s.cast) == 0 {
		return errors.New("the run has no nodes to draw")
	}
	return s.write(w, r.Title, scope)
}

// Diagram writes a sequence diagram of some records of a run alone, such as those that explain a violation,
// which it ends with.
func Diagram(w io.Writer, r *Run, violation *run.Finding, records []uint64) error {
	shown := steps(r.Result.Trace, func(x *sim.Record) bool { return slices.Contains(records, x.Seq) })
	s := &sequence{}
	for _, x := range shown {
		s.step(r.Result.Trace, x)
	}
	s.finding(violation)
	if len(s.cast) == 0 {
		s.cast = slices.Concat(r.Result.Servers, r.Result.Clients)
	}
	return s.write(w, r.Title, english.Plural(len(shown), "step")+" that explain "+violation.Property)
}

// scene chooses what to draw, and says what that is.
func scene(x *run.Result, f *run.Finding) (shown []*sim.Record, scope string) {
	matters, about := func(*sim.Record) bool { return true }, ""
	switch {
	case f != nil && f.Verdict == checker.Stalled:
		matters, about = func(r *sim.Record) bool { return r.Seq <= f.Seq }, " up to the liveness violation of "+f.Property
	case f != nil:
		why := causalslice.Slice(x.Trace, start(f))
		matters, about = func(r *sim.Record) bool { return why.Contains(r.Seq) }, " that led to the violation of "+f.Property
	}
	all := steps(x.Trace, matters)
	about = english.Plural(len(all), "step") + about
	switch {
	case len(all) <= mostSteps:
		return all, "all " + about
	case f == nil:
		return all[:mostSteps], fmt.Sprintf("the first %d of %s", mostSteps, about)
	}
	return latest(all), fmt.Sprintf("%d of %s: the faults, and the last of the others", mostSteps, about)
}

// latest are the last steps and, though they may be earlier, what happened to machines and links.
func latest(all []*sim.Record) []*sim.Record {
	var kept []*sim.Record
	take := func(most int, fits func(*sim.Record) bool) {
		for _, r := range slices.Backward(all) {
			if len(kept) < most && fits(r) {
				kept = append(kept, r)
			}
		}
	}
	said := func(r *sim.Record) bool {
		return slices.Contains([]sim.Kind{sim.KindSend, sim.KindDeliver, sim.KindMiss, sim.KindTimer, sim.KindInvoke, sim.KindReturn}, r.Kind)
	}
	take(mostSteps/2, func(r *sim.Record) bool { return !said(r) })
	take(mostSteps, said)
	slices.SortFunc(kept, func(a, b *sim.Record) int { return cmp.Compare(a.Seq, b.Seq) })
	return kept
}

// culprit is the violation that the run's story is about, or nil.
func culprit(r *Run) *run.Finding {
	for _, s := range r.Stories {
		for i := range r.Result.Findings {
			if f := &r.Result.Findings[i]; f.Property == s.Property && f.Verdict.Broken() {
				return f
			}
		}
	}
	return nil
}

func start(f *run.Finding) causalslice.Start {
	if len(f.Ops) > 0 {
		return causalslice.OfHistory(f.Ops)
	}
	return causalslice.OfViolation(f.Violation)
}

// steps are the records that a diagram shows: messages where they arrive or get lost, operations,
// and what happens to machines.
func steps(t *sim.Trace, matters func(*sim.Record) bool) []*sim.Record {
	var out []*sim.Record
	records := t.Records()
	for i := range records {
		if r := &records[i]; drawn(r) && matters(r) {
			out = append(out, r)
		}
	}
	return out
}

func drawn(r *sim.Record) bool {
	switch r.Kind {
	case sim.KindSend:
		return r.Fate.Gone() // others are drawn where they arrive
	case sim.KindDeliver:
		return r.Node != r.Peer || len(r.Fields) > 0
	case sim.KindTimer:
		return len(r.Fields) > 0
	case sim.KindBoot:
		return r.Inc > 1
	case sim.KindMiss, sim.KindInvoke, sim.KindReturn, sim.KindCrash, sim.KindHalt, sim.KindPause, sim.KindResume, sim.KindClock, sim.KindWipe,
		sim.KindUpgrade, sim.KindFault, sim.KindHeal:
		return true
	}
	return false
}

func (s *sequence) step(t *sim.Trace, r *sim.Record) {
	at := time.Duration(r.At).Round(time.Microsecond).String() + " "
	switch r.Kind {
	case sim.KindSend, sim.KindMiss:
		s.loss(fmt.Sprintf("%v-x%v: %s", s.id(r.From()), s.id(r.To()), symbols(message(t, r)+" ("+r.Fate.String()+")")))
	case sim.KindDeliver:
		s.add("%v->>%v: %s", s.id(r.From()), s.id(r.To()), symbols(message(t, r)))
		if len(r.Fields) > 0 && r.Node.IsServer() {
			s.add("Note over %v: %s", r.Node, symbols(changes(r)))
		}
	case sim.KindFault, sim.KindHeal:
		s.announce(symbols(at + event(t, r)))
	case sim.KindTimer:
		s.add("Note over %v: %s", s.id(r.Node), symbols(at+event(t, r)+": "+changes(r)))
	default:
		s.add("Note over %v: %s", s.id(r.Node), symbols(at+event(t, r)))
	}
}

// loss draws a lost message, or counts it with one that was lost just before.
func (s *sequence) loss(text string) {
	for i := len(s.lines) - 1; i >= 0 && s.lines[i].times > 0; i-- {
		if s.lines[i].text == text {
			s.lines[i].times++
			return
		}
	}
	s.lines = append(s.lines, drawing{text: text, times: 1})
}

// finding ends the diagram with what must not happen.
func (s *sequence) finding(f *run.Finding) {
	for _, id := range f.Nodes {
		s.id(id)
	}
	s.add("rect rgb(255, 214, 214)")
	s.announce("✗ " + symbols(plain(f.Head())) + "<br/>" + paragraph(plain(f.Detail)))
	s.add("end")
}

// announce adds a note over all machines.
func (s *sequence) announce(text string) {
	s.lines = append(s.lines, drawing{text: text, all: true})
}

func (s *sequence) add(format string, args ...any) {
	s.lines = append(s.lines, drawing{text: fmt.Sprintf(format, args...)})
}

// id notes that a machine appears.
func (s *sequence) id(id sim.NodeID) sim.NodeID {
	if !slices.Contains(s.cast, id) {
		s.cast = append(s.cast, id)
	}
	return id
}

func (s *sequence) write(w io.Writer, title, scope string) error {
	slices.Sort(s.cast)
	heading := symbols(plain(title) + ": " + plain(scope))
	var b strings.Builder
	fmt.Fprintf(&b, "sequenceDiagram\n%%%% %s\n", heading)
	for _, id := range s.cast {
		fmt.Fprintf(&b, "    participant %v\n", id)
	}
	all := s.cast[0].String()
	if last := s.cast[len(s.cast)-1]; last != s.cast[0] {
		all += "," + last.String()
	}
	for _, line := range slices.Insert(s.lines, 0, drawing{text: heading, all: true}) {
		switch {
		case line.all:
			fmt.Fprintf(&b, "    Note over %s: %s\n", all, line.text)
		case line.times > 1:
			fmt.Fprintf(&b, "    %s × %d\n", line.text, line.times)
		default:
			fmt.Fprintf(&b, "    %s\n", line.text)
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// paragraph breaks a long text into lines, at spaces.
func paragraph(text string) string {
	var lines []string
	line := ""
	for _, word := range strings.Fields(phrase.Cut(text, 600)) {
		if line != "" && len(line)+len(word) > 90 {
			lines, line = append(lines, symbols(line)), ""
		}
		line = strings.TrimSpace(line + " " + word)
	}
	return strings.Join(append(lines, symbols(line)), "<br/>")
}

// symbols keeps a text from meaning anything to Mermaid, or to Markdown around it: letters, digits
// and harmless signs stay, others have their codes. Long ones are cut.
func symbols(text string) string {
	var b strings.Builder
	for i, r := range phrase.Cut(text, 160) {
		directive := r == ':' && (strings.EqualFold(text[:i], "wrap") || strings.EqualFold(text[:i], "nowrap"))
		if directive || strings.ContainsRune("#;<>&\"'`\\%$|*~", r) {
			fmt.Fprintf(&b, "#%d;", r)
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}
