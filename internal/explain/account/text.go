package account

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"distsim/internal/describe/values"
	"distsim/internal/text/english"
	"distsim/internal/text/escape"
	"distsim/internal/text/phrase"
)

const (
	defaultWidth = 112 // with the margin of go test, 120
	leastRoom    = 30  // beside the margin
	mostChanges  = 80  // of one row
)

// Text is the rows, the stall and the violation, in lines of at most width characters; 0 is 112.
// Of an account that is not whole it is only the stall.
func (a *Account) Text(width int) string {
	if a == nil {
		return ""
	}
	s := cmp.Or(a.Stall, &Stall{})
	p := &printer{width: cmp.Or(width, defaultWidth)}
	rows := slices.Concat(a.Rows, s.Rows)
	p.clock = phrase.Clock(slices.CompactFunc(slices.Clone(rows), sameInstant), func(r Row) int64 { return r.AtNS })
	p.labels = 1
	for _, r := range slices.Concat(rows, s.Exchange, []Row{a.End}) {
		p.labels = max(p.labels, length(r.Label()))
		p.times = max(p.times, length(p.time(r)))
	}
	if !a.Whole() && len(rows) > 0 {
		p.heading("The steps that lead into the stall:")
	}
	for _, r := range rows {
		p.row(p.margin(r), r)
	}
	if a.Stall != nil {
		p.stall(s)
	}
	if a.Whole() && a.Stall != nil {
		p.WriteString("\n")
	}
	if a.Whole() {
		p.violation(a.End)
	}
	return p.String()
}

// Section is Text with a heading and the notes; "" if Text is.
func (a *Account) Section(title string, width int) string {
	text := a.Text(width)
	if text == "" {
		return ""
	}
	for _, note := range a.Notes {
		text += strings.Join(phrase.Wrap(escape.Line(note), cmp.Or(width, defaultWidth)), "\n  ") + "\n"
	}
	return fmt.Sprintf("%s (%v):\n%s", title, a, text)
}

// sameInstant ignores the nanoseconds by which a plan orders its steps.
func sameInstant(a, b Row) bool { return a.AtNS/1000 == b.AtNS/1000 }

type printer struct {
	strings.Builder
	width         int
	labels, times int // the widths of these columns
	clock         func(int64) string
}

func length(text string) int { return utf8.RuneCountInString(text) }

func (p *printer) time(r Row) string { return strings.TrimSpace(p.clock(r.AtNS)) }

func (p *printer) margin(r Row) string {
	return fmt.Sprintf("  %*s  %*s  ", p.labels, r.Label(), p.times, p.time(r))
}

// Outcome is the row's changes and its effects, each as one text.
func (r Row) Outcome() (changes, effects string) {
	return strings.Join(changeTexts(r.Changes), ", "), strings.Join(atMost(r.Effects), "; ")
}

// Label is the row's number, range of numbers or count; "" if it is no step.
func (r Row) Label() string {
	switch {
	case r.Times > 0:
		return strconv.Itoa(r.Times) + "×"
	case r.LastStep > 0:
		return fmt.Sprintf("%d-%d", r.Step, r.LastStep)
	case r.Step > 0:
		return strconv.Itoa(r.Step)
	}
	return ""
}

func (p *printer) heading(text string) {
	p.WriteString("\n" + strings.Join(phrase.Wrap(text, p.width), "\n") + "\n")
}

func (p *printer) stall(s *Stall) {
	if len(s.Exchange) == 0 {
		p.heading("No step repeats until the end.")
	} else {
		p.heading("These steps repeat until the end; each is shown once, with its count:")
	}
	for _, r := range s.Exchange {
		p.row(p.margin(r), r)
	}
	if s.MoreKinds > 0 {
		p.WriteString("  and " + english.Plural(s.MoreKinds, "more kind") + " of step\n")
	}
	if len(s.States) > 0 {
		p.heading("The state of the healthy servers at the end:")
	}
	for _, r := range s.States {
		p.row("  ", r)
	}
}

// violation keeps the line breaks of the checker's words.
func (p *printer) violation(r Row) {
	margin := "✗" + p.margin(r)[1:]
	for text := range strings.SplitSeq(strings.TrimSpace(r.Text+" "+r.aside()), "\n") {
		for _, line := range phrase.Wrap(escape.Line(text), max(p.width-length(margin), leastRoom)) {
			p.WriteString(margin + line + "\n")
			margin = strings.Repeat(" ", length(margin))
		}
	}
}

func (r Row) aside() string {
	if len(r.Notes) == 0 {
		return ""
	}
	return "(" + strings.Join(r.Notes, "; ") + ")"
}

// wrap breaks a text at the least nested space in the second half of each line.
func wrap(text string, room int) (lines []string) {
	rest := []rune(escape.Line(text))
	for len(rest) > room {
		cut, depth, least := room, 0, room
		for i, c := range rest[:room] {
			switch {
			case strings.ContainsRune("([{", c):
				depth++
			case strings.ContainsRune(")]}", c):
				depth--
			case c == ' ' && i >= room/2 && depth <= least && rest[i+1] != '(':
				cut, least = i+1, depth
			}
		}
		lines = append(lines, strings.TrimSuffix(string(rest[:cut]), " "))
		rest = rest[cut:]
	}
	return append(lines, string(rest))
}

// row writes the event, the changes and the effects. Each of the latter begins a line unless all of it fits the one before.
func (p *printer) row(margin string, r Row) {
	const hanging = "   "
	room := max(p.width-length(margin)-len(hanging+","), leastRoom)
	lines := wrap(strings.TrimSpace(r.Node+" "+r.Text), room)
	lead := " "
	add := func(clauses []string, separator string) {
		for i, clause := range clauses {
			last := &lines[len(lines)-1]
			needed := clause
			if i == 0 && r.Text != "" {
				needed = strings.Join(clauses, separator)
			}
			if length(*last+lead+escape.Line(needed)) <= room {
				*last += lead + escape.Line(clause)
			} else {
				if i > 0 {
					*last += strings.TrimSpace(separator)
				}
				lines = append(lines, wrap(clause, room)...)
			}
			lead = separator
		}
	}
	if len(r.Notes) > 0 {
		add([]string{r.aside()}, "")
	}
	lead = ": "
	add(changeTexts(r.Changes), ", ")
	if len(r.Changes) > 0 {
		lead = "; "
	}
	add(atMost(r.Effects), "; ")
	p.WriteString(margin + strings.Join(lines, "\n"+strings.Repeat(" ", length(margin))+hanging) + "\n")
}

// changeTexts names a struct once for its fields that follow each other: peers[n2].{match 1→2, next 2→3}.
func changeTexts(changes []Change) (texts []string) {
	for len(changes) > 0 {
		owner, n := changes[0].owner(), 1
		for owner != "" && n < len(changes) && changes[n].owner() == owner {
			n++
		}
		first := len(texts)
		for _, c := range changes[:n] {
			texts = append(texts, c.text()[len(owner):])
		}
		if n > 1 {
			owner += "{"
			texts[len(texts)-1] += "}"
		}
		texts[first], changes = owner+texts[first], changes[n:]
	}
	return atMost(texts)
}

func atMost(texts []string) []string {
	if len(texts) <= mostChanges {
		return texts
	}
	return append(texts[:mostChanges:mostChanges], fmt.Sprintf("and %d more", len(texts)-mostChanges))
}

// owner is the field's path up to its last dot outside a key.
func (c Change) owner() string {
	masked := withoutKeys.ReplaceAllStringFunc(c.Field, func(key string) string { return strings.Repeat("_", len(key)) })
	return c.Field[:strings.LastIndex(masked, ".")+1]
}

func (c Change) text() string { return values.Change(c).String() }
