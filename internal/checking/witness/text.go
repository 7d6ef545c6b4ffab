package witness

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// CouldNotFail begins the warning about a checker without any witness.
const CouldNotFail = "the checker could not have failed, since no answer that it checks depends on another operation"

// A summary names a gap only after so many chances, since fewer can miss by luck.
const (
	manyTries    = 20 // of one kind of operation
	manyRuns     = 10
	manyRestarts = 3 // runs with one
)

// Warnings are the lines of a passing test's summary under that label.
func (r *Record) Warnings() (lines []string) {
	if r == nil || r.Excused {
		return nil
	}
	if r.Checker == Missing {
		lines = append(lines, CouldNotFail,
			"make sure that writes succeed, that clients record the reads that follow them, and that the checker compares their results")
	}
	return append(lines, r.neverSucceeded(true)...)
}

// Gaps are the lines under "not tested", except for that on the properties in Untested.
func (r *Record) Gaps() (lines []string) {
	if r == nil {
		return nil
	}
	lines = r.neverSucceeded(false)
	if r.Unasked != "" {
		lines = append(lines, "whether the checker could have failed, since "+r.Unasked)
	}
	if r.Checker == Missing || !r.HasJudge && !r.HasCheck || len(r.Operations) == 0 && !r.Kindless {
		return lines
	}
	if r.lacksRaces() && r.Runs >= manyRuns {
		lines = append(lines, "races between clients, since no two got answers at the same time that depend on each other; let several work on the same data")
	}
	if r.lacksRestart() && r.Restarted >= manyRestarts {
		lines = append(lines, "what survives a restart, since no answer after one depends on an operation before it; let the clients read for longer, or add an audit")
	}
	return lines
}

// neverSucceeded is a line on those kinds of operations that must succeed, or on the others.
func (r *Record) neverSucceeded(required bool) []string {
	var kinds []string
	for _, kind := range slices.Sorted(maps.Keys(r.Operations)) {
		t := r.Operations[kind]
		isRequired := r.Kit && !r.Excused && !t.Optional
		if t.OK == 0 && t.Tried >= manyTries && isRequired == required {
			kinds = append(kinds, fmt.Sprintf("%s (a sample of %d)", kind, t.Tried))
		}
	}
	if len(kinds) == 0 {
		return nil
	}
	return []string{"operations that never succeeded: " + strings.Join(kinds, ", ")}
}

// NotTested are all lines under that label, for a hunt that knows its properties only from the examined runs.
func (r *Record) NotTested() (lines []string) {
	if names := r.Untested(); len(names) > 0 {
		lines = []string{"properties that no examined run exercised: " + strings.Join(names, ", ")}
	}
	return append(lines, r.Gaps()...)
}

// Lines are all of them with their labels, for a summary that has no other lines under "not tested".
func (r *Record) Lines() []string {
	untested := r.NotTested()
	return append(Labelled("warning", r.Warnings()), Labelled("not tested", untested)...)
}

// Labelled puts a label before the first of some lines, and indents the others.
func Labelled(label string, texts []string) (lines []string) {
	for _, text := range texts {
		lines = append(lines, fmt.Sprintf("%-12s%s", label, text))
		label = ""
	}
	return lines
}
