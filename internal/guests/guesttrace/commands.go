package guesttrace

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/text/phrase"
	"distsim/sim"
)

const commandNote = "distsim: test command "

// CommandBegins is the first event of a test command. The only other is its end.
const CommandBegins = "begins"

// CommandNote is the log line about an event of one start of a test command.
func CommandNote(start int, name, event string) string {
	return fmt.Sprintf("%s%d, %s: %s", commandNote, start, name, event)
}

// IsCommandNote reports whether a record is such a line.
func IsCommandNote(r *sim.Record) bool {
	return r.Kind == sim.KindLog && strings.HasPrefix(r.Text, commandNote)
}

// mostCommands is how many lines of commands a report has.
const mostCommands = 12

// CommandLines are a heading, and when the last test commands before a record began and ended; none if there are none.
// 0 stands for the end of the trace.
func CommandLines(t *sim.Trace, until uint64) []string {
	type start struct {
		key, end string
		from, to sim.Time
	}
	var starts []start
	for _, r := range t.Records() {
		colon := strings.LastIndex(r.Text, ": ")
		if !IsCommandNote(&r) || colon < len(commandNote) || until != 0 && r.Seq > until {
			continue
		}
		key, event := r.Text[len(commandNote):colon], r.Text[colon+len(": "):]
		if i := slices.IndexFunc(starts, func(s start) bool { return s.key == key }); i >= 0 {
			starts[i].to, starts[i].end = r.At, event
		} else {
			starts = append(starts, start{key: key, from: r.At})
		}
	}
	var lines []string
	for _, s := range starts {
		_, name, _ := strings.Cut(s.key, ", ")
		if s.end == "" {
			lines = append(lines, fmt.Sprintf("  %s  %s begins, and is still running", phrase.Seconds(s.from), name))
		} else {
			lines = append(lines, fmt.Sprintf("  %s  %s begins; at %s it %s", phrase.Seconds(s.from), name, phrase.Seconds(s.to), s.end))
		}
	}
	return withHeading(withoutCopies(lines))
}

// withoutCopies joins equal lines that follow each other.
func withoutCopies(lines []string) (joined []string) {
	for len(lines) > 0 {
		n := 1
		for n < len(lines) && lines[n] == lines[0] {
			n++
		}
		line := lines[0]
		if n > 1 {
			line += fmt.Sprintf(" (%d copies)", n)
		}
		joined = append(joined, line)
		lines = lines[n:]
	}
	return joined
}

func withHeading(lines []string) []string {
	switch {
	case len(lines) == 0:
		return nil
	case len(lines) > mostCommands:
		return append([]string{"the last test commands (the trace has all):"}, lines[len(lines)-mostCommands:]...)
	}
	return append([]string{"test commands:"}, lines...)
}
