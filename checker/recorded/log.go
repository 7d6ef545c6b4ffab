package recorded

import (
	"regexp"
	"strings"
)

// Jepsen prints an operation as process, type, f and value, perhaps followed by an error. That is a
// whole line of history.txt. In a log it follows the logger's name and " - ", ": " or " ".
var (
	logRow   = regexp.MustCompile(`jepsen\.(?:util|print)(?::|\s+-)?\s+(\S+)\s+:([\w-]+)(?:\s+|$)`)
	tableRow = regexp.MustCompile(`^\s*(\d+|:nemesis)\s+:([\w-]+)(?:\s+|$)`)
)

// logReader reads jepsen.log and history.txt. The first operation decides which of them a file is,
// as a log may repeat operations in the report at its end.
type logReader struct {
	*source
	row *regexp.Regexp
}

// event reads a line; most lines of a log are not operations.
func (l *logReader) event(line []byte, at place) (*event, error) {
	for _, row := range []*regexp.Regexp{logRow, tableRow} {
		if l.row == nil && row.Match(line) {
			l.row = row
		}
	}
	if l.row == nil {
		return nil, errNone
	}
	m := l.row.FindSubmatchIndex(line)
	if m == nil {
		return nil, errNone
	}
	e := &event{at: place{at.line, m[2] + 1}, process: strings.TrimPrefix(string(line[m[2]:m[3]]), ":"), kind: string(line[m[4]:m[5]])}
	if e.process == "nemesis" { // its values need not be EDN
		return nil, errNone
	}
	rest := l.within(string(line[m[1]:]), place{at.line, m[1] + 1})
	var fields [2]Value
	for i := range fields {
		if r, _ := rest.blank(); r == end {
			return nil, l.at(e.at, "the line is incomplete: want process, type, f and value")
		}
		f, err := rest.form(0)
		if err != nil {
			return nil, err
		}
		fields[i] = canonical(f)
	}
	e.f, e.value = fields[0].text(), fields[1]
	return e, nil
}
