package compare

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
)

// How much of a list is told.
const (
	mostAsked      = 3
	mostFindings   = 2
	mostOperations = 2
	mostMachines   = 3
)

// WriteText tells where the runs part and what differs in the end, in up to 25 lines of at most width
// characters; 0: of any length. Lines of the runs begin with A and B.
func (r *Report) WriteText(w io.Writer, width int) error {
	if r.Equal {
		return nil
	}
	t := &text{width: width}
	t.asked(r)
	if r.Record != nil && (r.Step == nil || r.Record.number() != r.Step.number()) {
		t.parting("first record that differs, in "+keys(r.Record.Differs), r.Record)
	}
	if r.Step != nil {
		t.parting("first step that differs", r.Step)
	}
	t.later(&r.Later)
	_, err := io.WriteString(w, t.String())
	return err
}

// keys says in what records differ.
func keys(differ []string) string {
	words := map[string]string{"at": "its time", "due": "a random choice", "skew": "a clock", "k": "its number", "cause": "its cause",
		"fate": "the fate of a message", "text": "its text", "view": "the node's view"}
	if word, ok := words[differ[0]]; ok {
		return word
	}
	return "what happens"
}

func (p *Parting) number() uint64 {
	if p.A == nil {
		return p.B.Record
	}
	return p.A.Record
}

// text is a report in the making.
type text struct {
	strings.Builder
	width int
}

// line writes one, cut to the width.
func (t *text) line(format string, args ...any) {
	t.WriteString(strings.TrimRight(fit(fmt.Sprintf(format, args...), t.width), " ") + "\n")
}

// fit makes a line printable and cuts it to a width; 0 is no limit.
func fit(line string, width int) string { return phrase.Cut(phrase.Printable(line), width) }

// asked says why the runs part at all.
func (t *text) asked(r *Report) {
	for _, x := range r.Asked[:min(len(r.Asked), mostAsked)] {
		switch {
		case x.B == "":
			t.line("only in A: %s %s", x.What, x.A)
		case x.A == "":
			t.line("only in B: %s %s", x.What, x.B)
		default:
			t.line("input: %s", x.versus())
		}
	}
	switch more := len(r.Asked) - mostAsked; {
	case more > 0:
		t.line("input: %d more differences", more)
	case len(r.Asked) > 0:
	case r.SameBuild && r.native:
		t.line("input: same plan, same build. Native programs also depend on the processor and on their libraries; replay the plan to see if those differ")
	case r.SameBuild:
		t.line("input: same plan, same build. The run is not deterministic, or was exported from another plan")
	default:
		t.line("input: same plan, different builds")
	}
}

func (t *text) parting(title string, p *Parting) {
	t.WriteString("\n")
	t.line("%s", title)
	for i := range p.Before {
		t.event(" ", &p.Before[i])
	}
	t.event("A", p.A)
	t.event("B", p.B)
	if p.Why != "" {
		t.line("             (%s)", p.Why)
	}
}

func (t *text) event(mark string, e *Event) {
	if e == nil {
		t.line("%s            nothing more happens", mark)
		return
	}
	t.line("%s", e.Line(mark, t.width))
}

// Line tells an event in one line, with a mark at its beginning. Where the width is short, 0 being any,
// what the machine made of it matters more than what it heard.
func (e *Event) Line(mark string, width int) string {
	head := fmt.Sprintf("%s %8s  ", mark, phrase.Seconds(e.At))
	if e.Then == "" {
		return fit(head+e.Text, width)
	}
	then := " → " + e.Then
	const least = 30
	if room := width - utf8.RuneCountInString(head+then); width > 0 {
		return fit(head+fit(e.Text, max(room, least))+then, width)
	}
	return fit(head+e.Text+then, 0)
}

func (t *text) later(l *Later) {
	if l.none() {
		return
	}
	t.WriteString("\n")
	t.line("differences at the end, in %s (A | B):", counted(len(l.Operations), len(l.Views)))
	for _, x := range l.Findings[:min(len(l.Findings), mostFindings)] {
		x.A, x.B = cmp.Or(x.A, "not violated"), cmp.Or(x.B, "not violated")
		t.line("  %-9s %s", "verdict", x.versus())
	}
	for _, x := range l.Operations[:min(len(l.Operations), mostOperations)] {
		t.line("  %-9s %s", "result", x.versus())
	}
	for _, v := range l.Views[:min(len(l.Views), mostMachines)] {
		t.line("  %-9s %s", v.Node, list(v.Fields))
	}
	if len(l.Messages) > 0 {
		t.line("  %-9s %s", "messages", list(l.Messages))
	}
}

// counted says how many results and nodes differ, leaving out a zero.
func counted(results, nodes int) string {
	a, b := english.Plural(results, "result"), english.Plural(nodes, "node")
	switch {
	case nodes == 0:
		return a
	case results == 0:
		return b
	}
	return a + " and " + b
}

func list(changes []Change) string {
	var out []string
	for _, x := range changes {
		out = append(out, x.versus())
	}
	return strings.Join(out, ", ")
}

// versus tells both sides: role leader | follower.
func (x Change) versus() string {
	side := func(s string) string {
		if s == "" {
			return "-"
		}
		return s
	}
	return fmt.Sprintf("%s %s | %s", x.What, side(x.A), side(x.B))
}
