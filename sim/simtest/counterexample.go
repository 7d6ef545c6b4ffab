package simtest

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"distsim/internal/report/shrunk"
	"distsim/internal/text/phrase"
)

// counterexample describes an explained run: the shrunk one, if there is one.
func (m *message) counterexample(s *small) {
	if m.o.screen > 0 {
		m.briefly(s)
		return
	}
	m.outline(s.why.Outline(textWidth))
	if s.run.Evidence().Packets {
		m.ofGuests(s)
	}
	m.age(s.run)
	m.WriteString(s.why.Hints(textWidth))
	switch a := s.why.Account; {
	case a == nil:
	case a.Whole() || a.Stall != nil:
		m.WriteString("\n" + a.Section(s.title(), textWidth))
	default:
		m.line(0, "\n%s (%v): too long to list; the page has all events.", s.title(), a.Size)
	}
	room := m.room()
	if m.o.Findings[0].Property == "panic" { // its place is the first thing to know
		room = max(room, leastPanicStack)
	}
	m.afterSteps(s, room)
}

// briefly is counterexample without the steps, in the lines that the screen has for it.
func (m *message) briefly(s *small) {
	first, last := &message{o: m.o}, &message{o: m.o, names: m.names}
	first.hints()
	last.age(s.run)
	switch a := s.why.Account; {
	case a == nil:
		last.line(0, behindV, "more")
	case a.Whole() || a.Stall != nil:
		last.line(0, "%s (%v). "+behindV, s.title(), s.qualified(a.String()), "steps and totals")
	default:
		last.line(0, "%s (%v). "+behindV, s.title(), s.qualified(a.Size.String()), "more")
	}
	outline, hints := s.why.Outline(textWidth), s.why.Hints(textWidth)
	room := func() int { return m.o.screen - strings.Count(first.String()+last.String(), "\n") }
	last.afterSteps(s, max(room()-strings.Count(outline+hints, "\n"), leastStack))
	m.outline(shortened(outline, hints, room()))
	m.WriteString(last.String())
}

const behindV = "Add -v or open the page for %s."

func (s *small) title() string {
	if s.shrunk {
		return "Shrunk counterexample"
	}
	return "Counterexample"
}

// qualified adds to the size of a counterexample how many of its faults are needed, if the outline has named fewer.
func (s *small) qualified(size string) string {
	needed, all := s.why.Needed(), s.why.Account.Faults
	if needed == 0 || needed >= all {
		return size
	}
	return strings.Replace(size, count(all, "fault"), fmt.Sprintf("%d of %d faults needed", needed, all), 1)
}

// afterSteps ends a counterexample. A panic's stack gets so many lines.
func (m *message) afterSteps(s *small, room int) {
	m.stack(s.stack(), room)
	if !s.shrunk {
		m.WriteString(fitted(m.o.facts(), textWidth))
	}
}

// outline writes one, with the hints after its headline.
func (m *message) outline(text string) {
	headline, rest, _ := strings.Cut(text, "\n")
	m.line(0, "%s", headline)
	m.hints()
	m.WriteString(rest)
}

// textWidth leaves room for the margin of a subtest in 120 columns.
const textWidth = 108

// fitted wraps the lines of a text that are longer than width.
func fitted(text string, width int) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		line = strings.TrimSuffix(line, "\n")
		words := strings.TrimLeft(line, " ")
		margin := line[:len(line)-len(words)]
		if utf8.RuneCountInString(line) > width {
			line = margin + strings.Join(phrase.Wrap(words, width-len(margin)-2), "\n  "+margin)
		}
		b.WriteString(line + "\n")
	}
	return b.String()
}

// guestLines bounds a counterexample with guests, up to its footer.
const guestLines = 30

// room is how many of guestLines are left.
func (m *message) room() int { return guestLines - strings.Count(m.String(), "\n") }

// ofGuests says how the run of guests was shrunk, and adds the appendix.
func (m *message) ofGuests(s *small) {
	size := amounts(s.why.Size.Faults+s.why.IdleFaults, s.why.Size.Operations)
	text := fmt.Sprintf("Seed %d, with %s.", m.o.Plan.Seed, size)
	if s.shrunk {
		text = "Shrunk to " + size + "."
	}
	if seed := s.why.Plan.Seed; seed != m.o.Plan.Seed {
		text += fmt.Sprintf(" Shrinking changed the seed to %d.", seed)
	}
	if ended := shrunk.Quotas(s.run, m.names.In); ended != "" {
		text += " " + ended + "."
	}
	m.WriteString(fitted(text, textWidth))
	m.appendix(0, s.run.Trace, 0)
}

// amounts is the size of a counterexample, without zeros.
func amounts(faults, operations int) string {
	if operations == 0 {
		return count(faults, "fault")
	}
	return count(faults, "fault") + ", " + count(operations, "operation")
}
