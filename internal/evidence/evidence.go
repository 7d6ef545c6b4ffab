// Package evidence has the facts behind a finding as fields. The code that knows a fact records it here, so
// that no other code has to find it again in a sentence. Package cause makes the name of a cause from them.
//
// # Limits
//
// Some code still parses a finished message: internal/describe/story for its headlines and sentences, and simtest and simctl stress
// for their reports.
package evidence

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/doubt"
)

// Evidence is what is known of a finding beside its detail. It is zero for one that a user's own code reports.
type Evidence struct {
	// Symptom says what has failed, if no other field does. It may have values, which a name leaves out.
	// Users store those names, so its words must stay when those of the detail change.
	Symptom string

	Anomaly    string // of a history: "stale read"
	OwnAnomaly string `json:",omitempty"` // checker.Result.Anomaly of a user's checker; released names leave it out
	Exits      []Exit // that the detail tells of, in its order
	OpenCall   string // an operation that has not returned: get(k1)
	LastError  string // of a client that has no success
	AllBlocked bool   // the deadlock is no cycle of mutexes

	// Fact narrows the name of the cause, and is the same in all seeds: "duplicate mail". Error follows it there, without its values.
	Fact, Error string

	// Answers are the latest ones before the finding, in the words of a Porcupine model.
	Answers []Answer `json:",omitempty"`

	OfAudit bool   // it is only about work that an audit has submitted
	Stack   string // as it was reported, if the finding has that of its chain of waits instead

	Misuse bool `json:"-"` // the invariant does not fit the nodes, so the run has an error and no verdict

	// These are from a checker, whatever its verdict.
	Work    int64        `json:"-"`          // the steps of all its searches, including those for the explanation
	Doubt   *doubt.Doubt `json:"-"`          // a reason to distrust the verdict; nil: none
	Suspect bool         `json:",omitempty"` // it is undecided, and only values that nobody has read could explain it

	Incidental bool `json:"-"` // it is not what the checker is for, so its witness does not show that the checker could have failed

	OutOfBudget bool `json:",omitempty"` // it is undecided, and a larger budget may decide it

	// Limit is the CPU time after which a guest in a busy loop was killed; 0: none was.
	Limit time.Duration

	// Within is for how long after the faults the work was watched, if a limit of the simulator has ended that.
	Within time.Duration

	// Due is when a periodic request that no longer comes should have come next; 0: it has never come.
	Due time.Duration

	// SuspectFrom and SuspectTo bound the stretch of the run in which the damage was done, in virtual time. For a failure
	// to recover, it begins with the last episode that had an effect. Both are 0 if it is unknown; if only SuspectTo is,
	// the stretch lasts until the finding.
	SuspectFrom, SuspectTo time.Duration

	// Note says what has come of late work when the run went on. The detail ends with it; see WithNote.
	Note string
}

// An Answer is an operation that has succeeded at a record.
type Answer struct {
	Returned     uint64
	Call, Output string
}

// AnswerAt returns the one of Answers that a record ends.
func (e *Evidence) AnswerAt(record uint64) (_ Answer, found bool) {
	if i := slices.IndexFunc(e.Answers, func(a Answer) bool { return a.Returned == record }); i >= 0 {
		return e.Answers[i], true
	}
	return Answer{}, false
}

// Symptomf is the evidence with a symptom.
func Symptomf(format string, args ...any) Evidence {
	return Evidence{Symptom: fmt.Sprintf(format, args...)}
}

// Texts returns the fields that may name nodes.
func (e *Evidence) Texts() []*string {
	texts := []*string{&e.Symptom, &e.OpenCall, &e.LastError, &e.Error, &e.Note}
	for i := range e.Exits {
		texts = append(texts, &e.Exits[i].Line, &e.Exits[i].Panic)
	}
	return texts
}

// WithNote appends the note, if any, to a detail.
func (e *Evidence) WithNote(claim string) string {
	if e.Note == "" {
		return claim
	}
	return claim + "; " + e.Note
}

// Claim is a detail without the note.
func (e *Evidence) Claim(detail string) string { return strings.TrimSuffix(detail, e.WithNote("")) }

// An Exit is the end of a program.
type Exit struct {
	Program string
	Status  int    // counts only without Signal and Panic
	Signal  string // that has ended it: SIGTERM
	Place   string // of the instruction that has caused the signal; "": it was sent
	Panic   string // the headline of a Go program's crash

	Quote
}

// A Quote is the line of a program's output that best says why it has ended.
type Quote struct {
	Line       string // "": it has printed nothing
	FirstError bool   // it is the first error of many lines, and not one of the last
}

// String is the end in a sentence, without the quoted line.
func (x Exit) String() string {
	switch {
	case x.Panic != "":
		return x.Program + " crashed: " + x.Panic
	case x.Place != "":
		return fmt.Sprintf("%s was killed by %s at %s", x.Program, x.Signal, x.Place)
	case x.Signal != "":
		return x.Program + " was ended by " + x.Signal
	}
	return fmt.Sprintf("%s exited with status %d", x.Program, x.Status)
}

// Unexplainable is the anomaly of a history that is not linearizable, if its specification has no name for it.
const Unexplainable = "unexplainable answer"

// StormProperty is violated by a run whose messages multiply.
const StormProperty = "message-storm"
