package witness

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"distsim/internal/doubt"
)

// CouldNotFail is the text of the doubt about a checker without any witness.
const CouldNotFail = "the checker could not have failed, since no answer that it checks depends on another operation"

// A summary names a gap only after so many chances, since fewer can miss by luck.
const (
	manyTries    = 20 // of one kind of operation
	manyRuns     = 10
	manyRestarts = 3 // runs with one
)

// Doubts are about a checker without any witness, and about the kinds of operations that a kit needs and that never succeed.
func (r *Record) Doubts() (all doubt.List) {
	if r == nil {
		return nil
	}
	if r.Checker == Missing {
		const remedy = "make sure that writes succeed, that clients record the reads that follow them, and that the checker compares their results"
		all.Add(doubt.New(doubt.CannotFail, remedy, CouldNotFail))
	}
	for _, kind := range r.neverSucceeded(true) {
		all.Add(doubt.New(doubt.NoSuccess, "make sure that the service performs "+kind+", and that the adapter reports its success",
			"no %s succeeded", kind).With(" in a sample of %d", r.Operations[kind].Tried))
	}
	return all
}

// Gaps are the lines under "not tested", except for that on the properties in Untested.
func (r *Record) Gaps() (lines []string) {
	if r == nil {
		return nil
	}
	var kinds []string
	for _, kind := range r.neverSucceeded(false) {
		kinds = append(kinds, fmt.Sprintf("%s (a sample of %d)", kind, r.Operations[kind].Tried))
	}
	if len(kinds) > 0 {
		lines = append(lines, "operations that never succeeded: "+strings.Join(kinds, ", "))
	}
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

// neverSucceeded lists such kinds of operations among those that must succeed, or among the others.
func (r *Record) neverSucceeded(required bool) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(r.Operations)), func(kind string) bool {
		t := r.Operations[kind]
		return t.OK > 0 || t.Tried < manyTries || (r.Kit && !t.Optional) != required
	})
}

// NotTested are all lines under that label, for a hunt that knows its properties only from the examined runs.
func (r *Record) NotTested() (lines []string) {
	if names := r.Untested(); len(names) > 0 {
		lines = []string{"properties that no examined run exercised: " + strings.Join(names, ", ")}
	}
	return append(lines, r.Gaps()...)
}
