package host

import (
	"bytes"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/uncaught"
)

// A tail is the latest lines of a native server, with the frames of its stacks.
type tail struct {
	lines []string
	at    time.Duration // of the last one

	deadThread int // how many lines ago the report of one began, plus 1; 0: none is under way
	noted      int // the index of its exception in the account, plus 1; 0: it has none yet
}

const tailLines = 400

// reportGap is the longest pause within the report of a dead thread.
const reportGap = 100 * time.Millisecond

func (t *tail) add(line []byte, now time.Duration) {
	if len(bytes.Trim(line, " ^~")) == 0 { // some programs print each of Python's markers on a line of its own
		return
	}
	if now-t.at > reportGap || t.deadThread >= tailLines {
		t.deadThread = 0
	}
	if now-t.at > shortlyBefore {
		t.lines = t.lines[:0]
	}
	if len(t.lines) == 2*tailLines {
		t.lines = slices.Delete(t.lines, 0, tailLines)
	}
	t.lines, t.at = append(t.lines, string(line)), now
	switch {
	case uncaught.EndsThread(line):
		t.deadThread, t.noted = 1, 0
	case t.deadThread > 0:
		t.deadThread++
	}
}

// noteDeadThread follows a step. The report may go on in the next, and then replaces what was read of it.
func (n *node) noteDeadThread() {
	t := &n.logs.tail
	if t.deadThread == 0 || t.at != n.kernel.Now() {
		return
	}
	x, complete := uncaught.OfThread(t.lines[len(t.lines)-t.deadThread:])
	switch {
	case !complete:
	case t.noted > 0:
		noted := &n.account.Exceptions[t.noted-1]
		noted.Name, noted.Message = x.Name(), n.settings.Secrets.MaskString(x.Message)
	case n.noteException(x, true):
		t.noted = len(n.account.Exceptions)
	}
}

// noteUncaught follows an exit with an error.
func (n *node) noteUncaught() {
	t := &n.logs.tail
	if x, found := uncaught.OfExit(t.lines); found && n.kernel.Now()-t.at <= shortlyBefore {
		n.noteException(x, false)
	}
}

func (n *node) notePanic(headline, stack string) {
	n.noteException(uncaught.OfPanic(headline, strings.Split(stack, "\n")), false)
}

// mostExceptions is how many a run keeps.
const mostExceptions = 256

// noteException reports whether it counts. Those of a program that is starting or stopping do not: many exit if their
// database is not there yet.
func (n *node) noteException(x uncaught.Exception, endsThread bool) bool {
	const startup = time.Second
	now, all := n.kernel.Now(), &n.account.Exceptions
	started := n.machine.ListenedAs == n.proc.Incarnation() || !n.machine.Listened && n.received && now-n.machine.Booted() >= startup
	if !n.proc.ID().IsServer() || n.stopping() || len(*all) == mostExceptions || !started && !endsThread {
		return false
	}
	*all = append(*all, guests.Exception{Node: n.machine.ID, At: now, Name: x.Name(), Message: n.settings.Secrets.MaskString(x.Message), EndsThread: endsThread, WhileLate: n.account.Late.Since != 0})
	return true
}
