package activity

import (
	"slices"
	"strings"

	"distsim/internal/guests/guesttrace"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// An Entry is the lines that a node prints for one event: mostly one, or else an error with its details or its traceback.
type Entry struct {
	Last *sim.Record // of its latest line

	lines   []string // without their timestamps
	heading bool     // the first line has a timestamp and ends with a colon, so those without one are its text
}

const (
	pythonTraceback = "Traceback (most recent call last):"
	mostLines       = 400 // of an entry
	longestHead     = 70  // characters of the line before an error
)

var (
	// sequel begins a line that belongs to the one before it, although it is not indented.
	sequel = lazyregexp.New(`^(Traceback \(most recent|During handling of the above|The above exception was|Caused by: |` +
		`goroutine \d+ \[|created by |(DETAIL|HINT|STATEMENT|CONTEXT|QUERY):  |[\]})]+,?$|` +
		`Node\.js v\d|----- \w+ stack trace|\d+: (0x[\da-f]+ |.*:\d+\)?$))`)

	// threadEnds is what Python and Java print when an error ends a thread.
	threadEnds = lazyregexp.New(`^Exception in thread`)

	goCall      = lazyregexp.New(`^[\w./-]+\.[\w.()*\[\]-]+\(.*\)$|^panic\(`)
	goPlace     = lazyregexp.New(`^\t(\S+\.go):(\d+)`)
	pythonFrame = lazyregexp.New(`^\s+File "(.+)", line (\d+), in (\S+)`)
	pythonError = lazyregexp.New(`^[\w.]+(: |$)`)
	atFrame     = lazyregexp.New(`^\s+at (\S.*?)( \{)?$`) // of JavaScript and Java
	folders     = lazyregexp.New(`(?:file://)?/(?:[^/ ()]+/)*?((?:[^/ ()]+/)?[^/ ()]+)(\)?)$`)
	exception   = lazyregexp.New(`^(Caused by: |Uncaught )?[\w.$]*(Error|Exception)\b`)
)

// errorLine guesses from the words of a log entry.
var errorLine = lazyregexp.New(`(?i:(^|[^\w=/.-])(err(or)?|fatal|panic|critical|cannot|can't|could not|` +
	`unable to|fail(ed|ure)|refused|timed out|lost)($|[^\w-]))` +
	`|\w(Error|Exception)(:|\(|$)|\bE(CONN\w+|PIPE|TIMEDOUT)\b|\bEOF\b|i/o timeout|deadline exceeded|"s":"[EFW]"`)

// ReadsAsError reports whether the text of an entry has such a word.
func ReadsAsError(text string) bool { return errorLine.MatchString(text) }

// Takes reports whether the next line of its node continues an entry.
func (e *Entry) Takes(r *sim.Record) bool {
	if e == nil || r.At != e.Last.At || r.Inc != e.Last.Inc || len(e.lines) >= mostLines {
		return false
	}
	text, previous := r.Text, e.lines[len(e.lines)-1]
	switch {
	case indented(text), sequel.MatchString(guesttrace.Message(text)):
		return true
	case e.EndsThread() && !e.complete(): // a logger may make a line of each write
		return true
	case e.heading && guesttrace.Message(text) == text:
		return true
	case indented(previous) && e.awaitsException():
		return true
	case strings.TrimSpace(previous) == "^" || strings.HasPrefix(strings.TrimSpace(previous), "^^"): // Node.js quotes the source first
		return true
	}
	return goCall.MatchString(text) && (strings.HasPrefix(previous, "goroutine ") || goPlace.MatchString(previous))
}

// EndsThread reports whether the text of an entry says that an error has ended a thread.
func EndsThread(text string) bool { return threadEnds.MatchString(text) }

// complete reports whether an entry has a traceback with its exception.
func (e *Entry) complete() bool {
	last := e.lines[len(e.lines)-1]
	java := strings.HasPrefix(e.lines[0], `Exception in thread "`) // its error comes first
	raised := len(e.lines) > 2 && exception.MatchString(last) && strings.Contains(last, ": ")
	return java || raised
}

func indented(line string) bool { return strings.HasPrefix(line, " ") || strings.HasPrefix(line, "\t") }

// awaitsException reports whether the entry ends in the frames of a Python traceback, which its exception follows.
func (e *Entry) awaitsException() bool {
	for _, line := range slices.Backward(e.lines) {
		if !indented(line) {
			return strings.HasSuffix(line, pythonTraceback)
		}
	}
	return false
}

// Add appends a line.
func (e *Entry) Add(r *sim.Record) {
	line := guesttrace.Message(r.Text)
	if e.Last == nil {
		e.heading = line != r.Text && strings.HasSuffix(strings.TrimSpace(line), ":")
	}
	e.Last = r
	if line != "^" || len(e.lines) == 0 || !e.EndsThread() {
		e.lines = append(e.lines, line)
	}
}

// String is the entry in one line. Of a traceback it has the first line, the error and the innermost frame.
func (e *Entry) String() string {
	head := strings.TrimSpace(strings.TrimSuffix(e.lines[0], pythonTraceback))
	for _, read := range []func([]string) (string, string){python, javaScript, golang} {
		if err, frame := read(e.lines); frame != "" {
			if strings.Contains(head, err) {
				err = ""
			}
			if err != "" {
				head = phrase.Cut(head, longestHead)
			}
			return words.Join(" | ", head, err) + " at " + frame
		}
	}
	text := e.lines[0]
	for _, line := range e.lines[1:] {
		if len(text) < words.LongestText {
			text += " " + strings.TrimSpace(line)
		}
	}
	return text
}

// python reads the last of a chain of exceptions, which is the one that was not handled.
func python(lines []string) (err, frame string) {
	for i, line := range lines {
		if m := pythonFrame.FindStringSubmatch(line); m != nil {
			frame = m[3] + " (" + shortPath(m[1]) + ":" + m[2] + ")"
		} else if frame != "" && indented(lines[i-1]) && pythonError.MatchString(line) {
			err = line
		}
	}
	return err, frame
}

// javaScript reads the errors of Java too, of which the last cause counts. It prefers a frame outside of Node.js itself.
func javaScript(lines []string) (err, frame string) {
	for _, line := range lines {
		m := atFrame.FindStringSubmatch(line)
		switch {
		case exception.MatchString(line) && (frame == "" || strings.HasPrefix(line, "Caused by: ")):
			err, frame = line, ""
		case m != nil && (frame == "" || leavesNodeJS(frame, m[1])):
			frame = shortPath(m[1])
		}
	}
	return err, frame
}

// leavesNodeJS reports whether one frame is of Node.js itself, and another is in a file of the program.
func leavesNodeJS(inner, outer string) bool {
	return strings.Contains(inner, "node:") && strings.Contains(outer, "/") && !strings.Contains(outer, "node:")
}

// golang reads the stack of a goroutine, from below the call of panic if it has one.
func golang(lines []string) (err, frame string) {
	for i, line := range lines[1:] {
		call, m := lines[i], goPlace.FindStringSubmatch(line)
		switch {
		case m == nil || strings.HasPrefix(call, "runtime") || !goCall.MatchString(call):
		case strings.HasPrefix(call, "panic("):
			frame = ""
		case frame == "":
			name := call[:strings.LastIndexByte(call, '(')]
			frame = name[strings.LastIndexByte(name, '/')+1:] + " (" + shortPath(m[1]) + ":" + m[2] + ")"
		}
	}
	return "", frame
}

// shortPath leaves a file at the end of a text with one of its folders.
func shortPath(text string) string {
	if strings.Contains(text, "node:") {
		return text
	}
	return folders.ReplaceAllString(text, "$1$2")
}

// EndsThread reports whether an entry is that of an error which has ended a thread.
func (e *Entry) EndsThread() bool { return threadEnds.MatchString(e.lines[0]) }

// OutermostCall names that of an entry's last Python traceback, which is where the error was caught or has ended a thread.
// It is "" without one.
func (e *Entry) OutermostCall() (call string) {
	for i, line := range e.lines[1:] {
		if m := pythonFrame.FindStringSubmatch(line); m != nil && strings.Contains(e.lines[i], pythonTraceback) {
			call = m[3] + " (" + shortPath(m[1]) + ":" + m[2] + ")"
		}
	}
	return call
}
