package activity

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/evidence"
	"distsim/internal/guests/words"
	"distsim/internal/lazyregexp"
	"distsim/sim"
	"distsim/sim/transcript/phrase"
)

// errorLine guesses from the words of a log entry.
var errorLine = lazyregexp.New(`(?i:(^|[^\w=/.-])(err(or)?|fatal|panic|critical|cannot|can't|could not|unable to|fail(ed|ure)|refused|timed out|lost)($|[^\w-]))` +
	`|\w(Error|Exception)(:|\(|$)|\bE(CONN\w+|PIPE|TIMEDOUT)\b|\bEOF\b|i/o timeout|deadline exceeded|"s":"[EFW]"`)

// lastError quotes the last error that a node has logged since a fault, and its last line if that is another.
func (c *chain) lastError(id sim.NodeID, f *sim.Struck) {
	log := c.career(id).log
	if c.repeatedError(id) || len(log) == 0 || f == nil && !errorLine.MatchString(log[len(log)-1].String()) {
		return
	}
	var told *entry
	for _, e := range slices.Backward(log) {
		if e.last.At >= c.began(f) && errorLine.MatchString(e.String()) {
			told = e
			c.add(id, e.last.At, "has logged an error", "%v logged its last error at %s: %s%s", id, phrase.Seconds(e.last.At), words.Quote(e.String(), longestError), caughtIn(e)).proves(evidence.Logged, e.last)
			break
		}
	}
	if e := log[len(log)-1]; e != told && e.last.At >= c.began(f) && e.last.At <= c.old {
		c.add(id, e.last.At, "has stopped logging", "%v logged its last line at %s: %s", id, phrase.Seconds(e.last.At), words.Quote(e.String(), longestQuote)).proves(evidence.Logged, e.last)
	}
}

// lostThread tells of a running program that has logged the end of one of its threads, and reports whether it has.
func (c *chain) lostThread(id sim.NodeID) bool {
	l := c.career(id)
	for _, e := range slices.Backward(l.log) {
		if e.last.Inc == l.boot.Inc && threadEnds.MatchString(e.lines[0]) {
			const text = "%v is alive, but an error ended one of its threads at %s: %s%s"
			w := c.add(id, e.last.At, "has lost a thread", text, id, phrase.Seconds(e.last.At), words.Quote(e.String(), longestError), caughtIn(e))
			w.proves(evidence.Logged, e.last).blame(c.faultBefore(id, e.last.At))
			return true
		}
	}
	return false
}

// caughtIn names the outermost call of an entry's last Python traceback, which is where the error was caught or has ended a thread.
func caughtIn(e *entry) (text string) {
	for i, line := range e.lines[1:] {
		if m := pythonFrame.FindStringSubmatch(line); m != nil && strings.Contains(e.lines[i], pythonTraceback) {
			text = fmt.Sprintf("; its traceback begins in %s (%s:%s)", m[3], shortPath(m[1]), m[2])
		}
	}
	return text
}

// repeatedError tells the error that a node keeps logging, and reports whether there is one.
func (c *chain) repeatedError(id sim.NodeID) bool {
	byShape := map[string][]*entry{}
	var best []*entry
	for _, e := range c.career(id).log {
		text, at := e.String(), e.last.At
		if !errorLine.MatchString(text) {
			continue
		}
		shape := words.Shape(text, words.Of(text))
		same := append(byShape[shape], e)
		byShape[shape] = same
		if n := len(same); n >= leastRetries && n > len(best) && same[0].last.At <= c.old && (at > c.old || c.now-at < 2*(at-same[n-2].last.At)) {
			best = same
		}
	}
	if best == nil {
		return false
	}
	text, since := best[len(best)-1].String(), best[0].last.At
	if key := "keeps logging " + firstWords(text); c.first(key) { // once for all replicas
		var lines []*sim.Record
		for _, e := range best {
			lines = append(lines, e.last)
		}
		w := c.add(id, since, key, "%v keeps logging, %d times since %s: %s", id, len(best), phrase.Seconds(since), words.Quote(text, longestError))
		w.proves(evidence.Logged, lines...)
	}
	return true
}
