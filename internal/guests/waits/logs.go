package waits

import (
	"slices"

	"distsim/internal/evidence"
	"distsim/internal/guests/activity"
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
	log := c.historyOf(id).log
	if c.repeatedError(id) || len(log) == 0 || f == nil && !errorLine.MatchString(log[len(log)-1].String()) {
		return
	}
	var told *activity.Entry
	for _, e := range slices.Backward(log) {
		if e.Last.At >= c.began(f) && errorLine.MatchString(e.String()) {
			told = e
			c.add(id, e.Last.At, "has logged an error", "%v logged its last error at %s: %s%s", id, phrase.Seconds(e.Last.At), words.Quote(e.String(), activity.LongestError), caughtIn(e)).proves(evidence.Logged, e.Last)
			break
		}
	}
	if e := log[len(log)-1]; e != told && e.Last.At >= c.began(f) && e.Last.At <= c.old {
		c.add(id, e.Last.At, "has stopped logging", "%v logged its last line at %s: %s", id, phrase.Seconds(e.Last.At), words.Quote(e.String(), activity.LongestQuote)).proves(evidence.Logged, e.Last)
	}
}

// lostThread tells of a running program that has logged the end of one of its threads, and reports whether it has.
func (c *chain) lostThread(id sim.NodeID) bool {
	h := c.historyOf(id)
	for _, e := range slices.Backward(h.log) {
		if e.Last.Inc == h.boot.Inc && e.EndsThread() {
			const text = "%v is alive, but an error ended one of its threads at %s: %s%s"
			w := c.add(id, e.Last.At, "has lost a thread", text, id, phrase.Seconds(e.Last.At), words.Quote(e.String(), activity.LongestError), caughtIn(e))
			w.proves(evidence.Logged, e.Last).blame(c.faultBefore(id, e.Last.At))
			return true
		}
	}
	return false
}

// caughtIn completes the sentence about an error with where its traceback begins.
func caughtIn(e *activity.Entry) string {
	if call := e.OutermostCall(); call != "" {
		return "; its traceback begins in " + call
	}
	return ""
}

// repeatedError tells the error that a node keeps logging, and reports whether there is one.
func (c *chain) repeatedError(id sim.NodeID) bool {
	byShape := map[string][]*activity.Entry{}
	var best []*activity.Entry
	for _, e := range c.historyOf(id).log {
		text, at := e.String(), e.Last.At
		if !errorLine.MatchString(text) {
			continue
		}
		shape := words.Shape(text, words.Of(text))
		same := append(byShape[shape], e)
		byShape[shape] = same
		if n := len(same); n >= leastRetries && n > len(best) && same[0].Last.At <= c.old && (at > c.old || c.now-at < 2*(at-same[n-2].Last.At)) {
			best = same
		}
	}
	if best == nil {
		return false
	}
	text, since := best[len(best)-1].String(), best[0].Last.At
	if key := "keeps logging " + firstWords(text); c.first(key) { // once for all replicas
		var lines []*sim.Record
		for _, e := range best {
			lines = append(lines, e.Last)
		}
		w := c.add(id, since, key, "%v keeps logging, %d times since %s: %s", id, len(best), phrase.Seconds(since), words.Quote(text, activity.LongestError))
		w.proves(evidence.Logged, lines...)
	}
	return true
}
