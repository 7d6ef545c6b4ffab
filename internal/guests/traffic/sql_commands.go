package traffic

import (
	"slices"
	"strings"
)

// A statement is the text of a Parse, or of a Query, which may have several commands.
type statement struct {
	text                string
	parameters, columns []uint32        // their types
	commands            map[int]command // those that matter to the session, by their position
	changes             []change

	hasPassword         bool // its text leaves one out
	passwordInParameter bool
}

// A command is what the decoder must know of one, beside the tag of its result.
type command struct {
	verb    verb
	name    string // of its savepoint or prepared statement
	calls   []lockCall
	unlocks bool // it may release any advisory lock of the session
}

type verb int

const (
	setsSavepoint verb = iota + 1
	releasesSavepoint
	returnsToSavepoint
	executesPrepared
)

func newStatement(text string) *statement {
	shown, inParameter := hideInSQL(text)
	s := &statement{text: sql(shown), hasPassword: shown != text, passwordInParameter: inParameter}
	for i, p := range splitCommands(phraseOf(text)) {
		if c, ok := changeOf(p, text); ok {
			c.command = i
			s.changes = append(s.changes, c)
		}
		if c := commandOf(p); c.verb != 0 || c.calls != nil || c.unlocks {
			if s.commands == nil {
				s.commands = map[int]command{}
			}
			s.commands[i] = c
		}
	}
	return s
}

// splitCommands leaves out empty ones, which get no result. All from BEGIN ATOMIC on counts as one.
func splitCommands(rest phrase) (commands []phrase) {
	for len(rest) > 0 {
		first, others, _ := rest.cut(";")
		if _, body, _ := first.cut("begin"); body.skip("atomic") {
			return append(commands, rest)
		}
		if len(first) > 0 {
			commands = append(commands, first)
		}
		rest = others
	}
	return commands
}

func commandOf(p phrase) command {
	last := p[len(p)-1:]
	switch {
	case p.skip("savepoint"):
		return command{verb: setsSavepoint, name: last.name()}
	case p.skip("release"):
		return command{verb: releasesSavepoint, name: last.name()}
	case p.skip("rollback", "to"), p.skip("rollback", "work", "to"), p.skip("rollback", "transaction", "to"):
		return command{verb: returnsToSavepoint, name: last.name()}
	case p.skip("execute"):
		return command{verb: executesPrepared, name: p.name()}
	case p.skip("create"), p.skip("prepare"):
		return command{}
	}
	c := command{calls: lockCalls(p)}
	c.unlocks = mentionsOfUnlock(p) > count(c.calls, func(x lockCall) bool { return x.unlocks })
	return c
}

// mentionsOfUnlock also looks into strings, such as the body of DO.
func mentionsOfUnlock(p phrase) int {
	return count(p, func(t placedToken) bool { return strings.Contains(strings.ToLower(t.text), "pg_advisory_unlock") })
}

func (c command) mayUnlock() bool {
	return c.unlocks || slices.ContainsFunc(c.calls, func(x lockCall) bool { return x.unlocks })
}

func count[T any](items []T, counts func(T) bool) (n int) {
	for _, item := range items {
		if counts(item) {
			n++
		}
	}
	return n
}
