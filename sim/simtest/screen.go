package simtest

import (
	"slices"
	"strings"
	"testing"

	"distsim/internal/lazyregexp"
)

// Without -v, the output of a failing test fits one screen.
const (
	screenLines = 40
	frameLines  = 7  // that go test and the summary put around a report
	rapidLines  = 4  // that rapid adds to those
	bodyLines   = 25 // of a report before its footer
	leastStack  = 10 // lines of a panic's stack, even if the outline must give way

	leastPanicStack = 5 // likewise with guests, whose outline stays whole
)

// fitScreen makes the report of a failed run of handlers brief, given its footer.
func (r *runner) fitScreen(o *Outcome, a attempt, footer string) {
	if testing.Verbose() || a.whole || o.Result.Evidence().Stacks {
		return
	}
	room := screenLines - frameLines - strings.Count(footer, "\n")
	if r.draw != nil {
		room -= rapidLines
	}
	o.screen = max(min(bodyLines, room), 1)
	r.brief.Store(true)
}

// totals are those of the search so far, for an HTML report.
func (r *runner) totals() string {
	r.seen.mu.Lock()
	defer r.seen.mu.Unlock()
	if r.seen.Coverage.Runs == 0 {
		return ""
	}
	return "\nTotals of the search, after " + count(r.seen.Coverage.Runs, "run") + ":\n" + r.seen.covered(r.cfg)
}

// shortened fits an outline and its hints into so many lines, if it can. It cuts off the ends of the hints, then leaves
// the hints out, then cuts off the ends of the unmarked rows, and at last leaves out the earliest of those.
func shortened(outline, hints string, room int) string {
	left := room - strings.Count(outline, "\n")
	if hints = clipped(hints, '?', left); strings.Count(hints, "\n") <= left {
		return outline + hints
	}
	lines := slices.Collect(strings.Lines(clipped(outline, ' ', room)))
	for len(lines) > room {
		i := slices.IndexFunc(lines, unmarkedRow.MatchString)
		if i < 0 {
			break
		}
		lines = slices.Delete(lines, i, i+1)
	}
	return strings.Join(lines, "")
}

var unmarkedRow = lazyregexp.New(`^ {2,4}\d+ +\d+\.\d+s  `)

// clipped removes wrapped lines from the rows with a mark until a text has so many lines. Long and early rows come first.
func clipped(text string, mark byte, room int) string {
	const wrapMargin = "         " // wider than that of a row's number
	var rows [][]string
	for line := range strings.Lines(text) {
		if last := len(rows) - 1; last >= 0 && strings.HasPrefix(line, wrapMargin) {
			rows[last] = append(rows[last], line)
		} else {
			rows = append(rows, []string{line})
		}
	}
	for range strings.Count(text, "\n") - room {
		longest := -1
		for i, row := range rows {
			if row[0][0] == mark && len(row) > 1 && (longest < 0 || len(row) > len(rows[longest])) {
				longest = i
			}
		}
		if longest < 0 {
			break
		}
		row := rows[longest][:len(rows[longest])-1]
		end := &row[len(row)-1]
		*end = (*end)[:strings.LastIndex(*end, " ")] + " …\n"
		rows[longest] = row
	}
	return strings.Join(slices.Concat(rows...), "")
}
