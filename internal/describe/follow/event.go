package follow

import (
	"distsim/internal/describe/activity"
	"distsim/internal/text/words"
	"distsim/sim"
)

// An Event is one of a run, with what following a violation has found out about it. It may also be the end of a
// process, or a reply that was misread.
type Event struct {
	*activity.Event

	Decisive  bool // a result was read from it, it came twice, or its reply came too early
	LastOfID  bool // it is the last log line with the id of the violation
	Forgotten bool // that reply confirmed an operation of the violation, so its change is lost

	standsForOthers bool

	note    string
	repeats string   // how often it happens, if it stands for others
	keep    []string // words that a quote must not cut
}

// Sentence describes an event other than an operation. Its note ends with the remark.
func (e *Event) Sentence() (text, note string) {
	text, note = e.Event.Sentence(e.keep...)
	if e.repeats != "" && e.Kind == sim.KindLog && len(text)+len(note) > activity.LongestError {
		note = ""
	}
	return text, words.Join("; ", note, e.Remark())
}

// Remark is what has been found out about an event.
func (e *Event) Remark() string { return words.Join("; ", e.note, e.repeats) }
