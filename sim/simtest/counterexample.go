package simtest

import (
	"strings"

	"distsim/checker/story"
	"distsim/internal/failure/shrunk"
	"distsim/internal/trace/wallclock"
	"distsim/sim/run/causes"
	"distsim/sim/transcript/phrase"
)

// counterexample describes an explained run: the shrunk one, if there is one.
func (m *message) counterexample(s *small) {
	if s.run.Guests.Sockets() {
		m.ofGuests(s)
		return
	}
	m.outline(s.why.Outline(textWidth))
	m.age(s.run)
	m.WriteString(s.why.Hints(textWidth))
	title := "Shrunk counterexample"
	if !s.shrunk {
		title = "Counterexample"
	}
	switch a := s.why.Account; {
	case a == nil:
	case s.brief && a.Whole():
		m.line(0, "\n%s (%v): go test -v lists the steps.", title, a.Size)
	case a.Whole() || a.Stall != nil:
		m.WriteString("\n" + a.Section(title, textWidth))
	default:
		m.line(0, "\n%s (%v): too long to list; the page has all events.", title, a.Size)
	}
	m.stack(s.stack(), guestLines)
	if s.why.Account == nil {
		m.WriteString(s.why.Unusual.Text(textWidth))
	}
	if !s.shrunk {
		m.WriteString(fitted(m.o.facts()))
	}
}

// outline writes one, with the warnings after its headline.
func (m *message) outline(text string) {
	headline, rest, _ := strings.Cut(text, "\n")
	m.line(0, "%s", headline)
	m.warnings()
	m.WriteString(rest)
}

// textWidth leaves room for the margin of a subtest in 120 columns.
const textWidth = 108

// fitted wraps the long lines of a text.
func fitted(text string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		words := strings.TrimLeft(line, " ")
		margin := line[:len(line)-len(words)]
		lines := phrase.Wrap(strings.TrimSuffix(words, "\n"), textWidth-len(margin)-2)
		b.WriteString(margin + strings.Join(lines, "\n  "+margin) + "\n")
	}
	return b.String()
}

// ofGuests is counterexample for guests with sockets.
func (m *message) ofGuests(s *small) {
	m.explanation(s)
	if s.why.HasCuts() {
		m.line(0, "%s", m.cutNote())
	}
	m.appendix(0, s.run.Trace, 0)
	gap, facts := "", ""
	if !s.shrunk {
		gap, facts = "\n", m.o.facts()
	}
	m.stack(s.stack(), m.room(facts))
	if unusual := m.unusual(s, m.room(gap+facts)); unusual != "" {
		m.WriteString(unusual + gap)
	}
	m.WriteString(facts)
}

// guestLines bounds a counterexample with guests, up to its footer.
const guestLines = 30

// room is how many of guestLines are left before a text that is to come last.
func (m *message) room(last string) int { return guestLines - strings.Count(m.String()+last, "\n") }

// unusual is the text of the unusual steps that fit into some lines.
func (m *message) unusual(s *small, room int) string {
	if s.why.Unusual == nil {
		return ""
	}
	u := *s.why.Unusual
	for len(u.Steps) > 0 && strings.Count(u.Text(0), "\n") > room {
		u.Steps = u.Steps[:len(u.Steps)-1]
	}
	return u.Text(0)
}

// explanation writes the headline, the steps, the violation and the ways to pass.
func (m *message) explanation(s *small) {
	m.headline(s.why.Headline)
	m.waits(s.why.Waits)
	size := amounts(s.why.Size.Faults, s.why.Size.Operations)
	if n := s.why.MoreFaults; n > 0 {
		size += "; " + count(n, "fault") + " that may matter not shown, see the plan"
	}
	if n := s.why.IdleFaults; n > 0 {
		size += "; the plan has " + count(n, "more fault") + ", not injected before the violation"
	}
	switch seed := m.o.Plan.Seed; {
	case !s.shrunk:
		m.line(0, "Counterexample (seed %d, %s):", seed, size)
	case s.why.Plan.Seed != seed:
		m.line(0, "Shrunk counterexample (%s; shrinking changed the seed to %d):", size, s.why.Plan.Seed)
	default:
		m.line(0, "Shrunk counterexample (%s):", size)
	}
	m.age(s.run)
	m.selection(s)
}

// selection writes the main events.
func (m *message) selection(s *small) {
	if ended := shrunk.Quotas(s.run, m.names.In); ended != "" {
		m.line(1, "%s", ended)
	}
	last, clock := "", phrase.Clock(s.why.Steps, func(s causes.Step) int64 { return s.AtNS })
	for _, row := range inRows(s.why.Steps, clock) {
		m.step(row.Impossible, clock(row.AtNS), wallclock.After(withNote(row.Text, row.Note), row.Clocks))
		last = row.Text + row.Note
	}
	if d := s.why.Detail; len(s.why.Cycle) > 0 {
		m.cycle(s.why.Cycle, s.why.Meaning)
	} else if !strings.Contains(strings.ToLower(last), strings.ToLower(d)) && !strings.EqualFold(d, s.why.Headline) {
		m.line(0, "%s", inLines(d, explanationLines-1-strings.Count(m.String(), "\n")))
	}
	if ways := s.waysToPass(); len(ways) > 0 {
		m.line(0, "The run passes %s.", strings.Join(ways, ", or "))
	}
}

// inRows joins the steps that share a line.
func inRows(steps []causes.Step, clock func(int64) string) (rows []causes.Step) {
	for _, s := range steps {
		if !s.SameRow {
			rows = append(rows, s)
			continue
		}
		row := &rows[len(rows)-1]
		row.Text, row.Note = withNote(row.Text, row.Note)+" | "+strings.TrimSpace(clock(s.AtNS))+" "+s.Text, s.Note
		row.Clocks = s.Clocks
	}
	return rows
}

func withNote(text, note string) string {
	if note == "" {
		return text
	}
	return text + " (" + note + ")"
}

// cycle writes a line for each edge, and what the cycle means.
func (m *message) cycle(c story.Cycle, meaning string) {
	for _, line := range append(c.Lines(), meaning) {
		m.line(0, "%s", line)
	}
}

// inLines fits a text into n lines, or into one, by joining its last lines.
func inLines(text string, n int) string {
	lines := strings.SplitN(text, "\n", max(n, 1))
	lines[len(lines)-1] = strings.ReplaceAll(lines[len(lines)-1], "\n", " ")
	return strings.Join(lines, "\n")
}

// amounts is the size of a counterexample, without zeros.
func amounts(faults, operations int) string {
	if operations == 0 {
		return count(faults, "fault")
	}
	return count(faults, "fault") + ", " + count(operations, "operation")
}
