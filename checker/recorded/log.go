package recorded

import (
	"bytes"
	"strings"

	"distsim/internal/lazyregexp"
)

// Jepsen prints an operation as process, type, f and value, perhaps followed by an error. That is a
// whole line of history.txt. In a log it follows the logger's name and " - ", ": " or " ".
var (
	logRow   = lazyregexp.New(`jepsen\.(?:util|print)(?::|\s+-)?\s+(\S+)\s+:(invoke|ok|fail|info)(?:\s+|$)`)
	tableRow = lazyregexp.New(`^\s*(\d+ |\S+\t)\s*:(invoke|ok|fail|info)(?:\s+|$)`)

	// Other lines are skipped, but these are operations with a mistake.
	damagedRow = lazyregexp.New(`jepsen\.(util|print)\W+\d+\s+:|^\d+\t\S*\t|^\s*:(invoke|ok|fail|info)\t`)
)

// logReader reads jepsen.log and history.txt. The first operation decides which of them a file is,
// as a log may repeat operations in the report at its end.
type logReader struct {
	*source
	row *lazyregexp.Regexp
}

// event reads a line; most lines of a log are not operations.
func (l *logReader) event(line []byte, at place) (*event, error) {
	for _, row := range []*lazyregexp.Regexp{&logRow, &tableRow} {
		if l.row == nil && row.Match(line) {
			l.row = row
		}
	}
	var m []int
	if l.row != nil {
		m = l.row.FindSubmatchIndex(line)
	}
	if m == nil && l.damaged(line) {
		return nil, l.at(at, "want process, type (:invoke, :ok, :fail or :info), f and value")
	} else if m == nil {
		return nil, errNone
	}
	e := &event{at: place{at.line, m[2] + 1}, process: strings.Trim(string(line[m[2]:m[3]]), ": \t"), kind: string(line[m[4]:m[5]])}
	if e.process == "nemesis" { // its values need not be EDN
		return nil, errNone
	}
	return l.operation(e, l.within(string(line[m[1]:]), place{at.line, m[1] + 1}))
}

// damaged reports an operation with a mistake. In a log only the lines of the logger count.
func (l *logReader) damaged(line []byte) bool {
	return (l.row == &tableRow || bytes.Contains(line, []byte("jepsen."))) && damagedRow.Match(line)
}

// operation reads f and value, and leaves the error that may follow.
func (l *logReader) operation(e *event, rest *source) (*event, error) {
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
