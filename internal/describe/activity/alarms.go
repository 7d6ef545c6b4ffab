package activity

import (
	"slices"
	"strings"

	"distsim/internal/guests/guesttrace"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/words"
	"distsim/sim"
)

// alarms begin the words of errors and warnings, and those of a recovery that has left something out.
var alarms = []string{
	"warn", "error", "fail", "fatal", "panic", "corrupt", "timeout", "exception", "refused", "invalid", "cannot", "unable", "unexpected",
	"truncat", "discard", "dropp", "torn", "skipp", "ignor", "missing", "lost", "damaged", "incomplete", "repair", "revert",
	"mismatch", "abort",
}

// harmless are the errors with which Redis tells a client to take another way.
var harmless = lazyregexp.New(`\(error\) (NOSCRIPT|ERR unknown subcommand|BUSYGROUP)`)

// Alarming reports whether an event sounds like an error. Of a request, only the reply counts.
func (e *Event) Alarming() bool {
	switch {
	case e.IsMessage() && e.Message.ToServer && !e.Message.Conn.Unpaired:
		return e.Message.Failed() && !harmless.MatchString(e.Message.Answer)
	case e.Kind == sim.KindReturn:
		_, why := guesttrace.CutError(e.Text)
		return why != ""
	}
	return e.Kind == sim.KindHalt || slices.ContainsFunc(e.Words, func(w words.Word) bool {
		text := strings.ToLower(w.Text)
		return strings.HasSuffix(text, "error") || strings.HasSuffix(text, "exception") || text == "err" ||
			slices.ContainsFunc(alarms, func(start string) bool { return strings.HasPrefix(text, start) })
	})
}
