package guesttrace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/text/phrase"
	"distsim/sim"
)

// NameNote begins the log line about a lookup that has failed, or about the use of a stale address. A verb follows.
const NameNote = "distsim: this container "

// IsNameNote reports whether a record is such a line.
func IsNameNote(r *sim.Record) bool {
	return r.Kind == sim.KindLog && strings.HasPrefix(r.Text, NameNote)
}

// Appendix has the lines that follow the events of a report, up to a record; 0 stands for the end of the trace.
func Appendix(t *sim.Trace, until uint64) []string {
	return slices.Concat(CommandLines(t, until), NameLines(t, until))
}

// NameLines are a heading, and the last few different notes; none if there are none.
func NameLines(t *sim.Trace, until uint64) (lines []string) {
	const most = 4
	listed := map[string]bool{}
	records := t.Records()
	for i := len(records) - 1; i >= 0 && len(lines) < most; i-- {
		r := &records[i]
		if until != 0 && r.Seq > until || !IsNameNote(r) {
			continue
		}
		text := fmt.Sprintf("%s %s", cmp.Or(t.NodeNames[r.Node], r.Node.String()), r.Text[len(NameNote):])
		if !listed[text] {
			listed[text] = true
			lines = append(lines, fmt.Sprintf("  %s  %s", phrase.Seconds(r.At), text))
		}
	}
	if lines != nil {
		lines = append(lines, "the last failed lookups and stale addresses:")
	}
	slices.Reverse(lines)
	return lines
}
