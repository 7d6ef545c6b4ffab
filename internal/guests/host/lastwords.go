package host

import (
	"bytes"
	"fmt"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/lazyregexp"
)

// recentLines are the last that a guest has printed, without indented frames of stacks.
type recentLines struct {
	count int
	ring  [64]printedLine
}

type printedLine struct {
	text []byte
	at   time.Duration
}

func (r *recentLines) add(text []byte, at time.Duration) {
	l := &r.ring[r.count%len(r.ring)]
	l.text, l.at = append(l.text[:0], text...), at
	r.count++
}

// back is the last line for 0, and the one before it for 1. Its text is nil if there is none.
func (r *recentLines) back(n int) printedLine {
	if n >= min(r.count, len(r.ring)) {
		return printedLine{}
	}
	return r.ring[(r.count-1-n)%len(r.ring)]
}

// followsError reports whether a line is what Java, Node.js, Ruby or Rust prints after the message of a fatal error.
func followsError(line []byte) bool {
	for _, start := range [...]string{"\t", "  ", "Node.js v", "Require stack:", "- /", "note: run with `RUST_BACKTRACE", "----- "} {
		if bytes.HasPrefix(line, []byte(start)) {
			return true
		}
	}
	return string(line) == "}"
}

// saysNothing reports whether a line is a ruler, our own about a health check, or the footer of an error of SQLAlchemy.
func saysNothing(line []byte) bool {
	begins := func(text string) bool { return bytes.HasPrefix(line, []byte(text)) }
	return len(bytes.Trim(line, "*=- ")) == 0 || begins("distsim: the health check") || begins("(Background on this error at:")
}

// lastWords completes the sentence about an exit.
func (l *logs) lastWords() words {
	last, cause := l.recent.back(0).text, l.fatalError()
	switch {
	case last == nil:
		return words{}
	case cause == nil:
		return quoting(last, " after printing %.300q", last)
	case numberedFrame.Match(last):
		return quoting(cause, " after printing %.300q", cause)
	}
	return quoting(cause, " after printing %.300q and then %.300q", cause, last)
}

// words continue a sentence about an exit with lines that the program has printed.
type words struct {
	text  string
	quote evidence.Quote
}

// quoting returns words whose most telling line is the given one.
func quoting(line []byte, format string, args ...any) words {
	return words{fmt.Sprintf(format, args...), evidence.Quote{Line: fmt.Sprintf("%.300s", line)}}
}

// tell is the sentence about an exit, and the exit with the quoted line.
func (w words) tell(x evidence.Exit) (string, evidence.Exit) {
	x.Quote = w.quote
	return x.String() + w.text, x
}

// fatalError is the error that a guest has printed shortly before its last line, if that line does not say what went wrong.
func (l *logs) fatalError() []byte {
	for n := 0; ; n++ {
		line := l.recent.back(n)
		switch {
		case line.text == nil || l.now()-line.at > shortlyBefore:
			return nil
		case !tellsError(line.text):
		case n == 0:
			return nil
		default:
			return line.text
		}
	}
}

var (
	exception     = lazyregexp.New(`(^|\w)(Error|Exception)(:|$)`)
	farewell      = lazyregexp.New(`(?i)\b(exiting|aborting|terminating|shutting down)( \w+){0,4}\W*$`)
	numberedFrame = lazyregexp.New(`^ ?\d+: `)

	// tally is how pytest, unittest, Jest and cargo count failures, after they have named them.
	tally = lazyregexp.New(`^(=+ )?\d+ \w+(, \d+ \w+)* in [\d.]+s|^!+ Interrupted: |^FAILED \(\w+=\d|^Test( Suite)?s: +\d+ |^test result: |^error: test failed, to rerun`)
)

func tellsError(line []byte) bool {
	if numberedFrame.Match(line) || tally.MatchString(string(line)) {
		return false
	}
	return exception.Match(line) || bytes.HasPrefix(line, []byte("FAIL ")) || readsAsError(line) && !farewell.Match(line)
}

// wordsOfCrash is lastWords, unless a program crashes as it starts, and a long crash report has buried its error.
// Only the setup and a program with a supervisor have a first error.
func (l *logs) wordsOfCrash(booted time.Duration) words {
	buried := l.firstError != nil && l.fatalError() == nil && !tellsError(l.recent.back(0).text)
	if buried && l.now()-booted <= shortlyBefore {
		return l.firstAndLastWords()
	}
	return l.lastWords()
}

// thrown is the line with which a JVM begins a stack trace.
var thrown = lazyregexp.New(`^(?:\w+\.)+([\w$]*(?:Error|Exception)(?:: .*)?)$`)

// noteError keeps the first error. A logger of Java prints the exception, which has the reason, on the next line.
func (l *logs) noteError(line []byte) {
	switch {
	case l.firstError == nil && readsAsError(line):
		l.firstError = bytes.Clone(line)
	case l.firstError != nil && bytes.Equal(l.firstError, l.recent.back(1).text):
		if m := thrown.FindStringSubmatch(string(line)); m != nil {
			l.firstError = append(l.firstError, ": "+m[1]...)
		}
	}
}

// firstAndLastWords is lastWords with the first error, which is usually the cause of those that follow.
func (l *logs) firstAndLastWords() words {
	last, beforeLast := l.recent.back(0).text, l.recent.back(1).text
	switch {
	case l.firstError == nil && beforeLast != nil:
		return quoting(last, " after printing %.300q and %.300q", beforeLast, last)
	case l.firstError == nil || bytes.Equal(l.firstError, last):
		return l.lastWords()
	}
	w := quoting(l.firstError, "; its first error was %.300q, and its last line %.300q", l.firstError, last)
	w.quote.FirstError = true
	return w
}

var (
	errorWords = lazyregexp.New(`(?i:(^|[^\w=/.-])(error|fatal|panic|critical|severe|cannot|can't|could not|unable to|failed|corrupt(ed)?)($|[^\w=/-]))` +
		`|\w(Error|Exception)(:|$)|(?i:level=(error|fatal))|"s":"[EF]"|^\S+ [EF] `)
	lowLevel = lazyregexp.New(`(?i)^.{0,60}\b(trace|debug|info|notice|warn|warning)\b|"s":"[DIW]|^\S+ [DIW] `)
)

// readsAsError guesses from the words of a line, unless it begins with a lower level of severity.
func readsAsError(line []byte) bool {
	word := errorWords.FindIndex(line)
	return word != nil && !lowLevel.Match(line[:word[1]])
}
