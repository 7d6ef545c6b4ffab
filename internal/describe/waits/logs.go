package waits

import (
	"slices"

	"distsim/internal/describe/activity"
	"distsim/internal/describe/faultindex"
	"distsim/internal/evidence"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// lastError quotes the last error that a node has logged since a fault, and its last line if that is another.
func (c *chain) lastError(id sim.NodeID, f *faultindex.Fault) {
	log := c.historyOf(id).log
	if c.repeatedError(id) || len(log) == 0 {
		return
	}
	if f == nil && !activity.ReadsAsError(log[len(log)-1].String()) { // it has gone on after its errors
		return
	}
	var told *activity.Entry
	for _, e := range slices.Backward(log) {
		if e.Last.At >= began(f) && activity.ReadsAsError(e.String()) {
			told = e
			const text = "%v logged its last error at %s: %s"
			w := c.add(id, e.Last.At, "has logged an error", text, id, phrase.Seconds(e.Last.At), quoteError(e))
			w.proves(evidence.Logged, e.Last)
			break
		}
	}
	if e := log[len(log)-1]; e != told && e.Last.At >= began(f) && e.Last.At <= c.old {
		line := words.Quote(e.String(), activity.LongestQuote)
		w := c.add(id, e.Last.At, "has stopped logging", "%v logged its last line at %s: %s", id, phrase.Seconds(e.Last.At), line)
		w.proves(evidence.Logged, e.Last)
	}
}

// lostThread tells of a running program that has logged the end of one of its threads, and reports whether it has.
func (c *chain) lostThread(id sim.NodeID) bool {
	h := c.historyOf(id)
	for _, e := range slices.Backward(h.log) {
		if e.Last.Inc == h.boot.Inc && e.EndsThread() {
			const text = "%v is alive, but an error ended one of its threads at %s: %s"
			w := c.add(id, e.Last.At, "has lost a thread", text, id, phrase.Seconds(e.Last.At), quoteError(e))
			w.proves(evidence.Logged, e.Last).blame(c.faultBefore(id, e.Last.At))
			return true
		}
	}
	return false
}

// quoteError quotes an entry, and says where its traceback begins.
func quoteError(e *activity.Entry) string {
	text := words.Quote(e.String(), activity.LongestError)
	if call := e.OutermostCall(); call != "" {
		return text + "; its traceback begins in " + call
	}
	return text
}

// repeatedError tells the error that a node keeps logging, and reports whether there is one.
func (c *chain) repeatedError(id sim.NodeID) bool {
	byShape := map[string][]*activity.Entry{}
	var shapes []string
	for _, e := range c.historyOf(id).log {
		text := e.String()
		if !activity.ReadsAsError(text) {
			continue
		}
		shape := words.Shape(text, words.Of(text))
		if byShape[shape] == nil {
			shapes = append(shapes, shape)
		}
		byShape[shape] = append(byShape[shape], e)
	}
	var best []*activity.Entry
	for _, shape := range shapes {
		if same := byShape[shape]; len(same) > len(best) && c.persists(same) {
			best = same
		}
	}
	if best == nil {
		return false
	}
	text, since := best[len(best)-1].String(), best[0].Last.At
	if key := "keeps logging " + firstWords(text); !c.told.errors[key] { // once for all replicas
		c.told.errors[key] = true
		var lines []*sim.Record
		for _, e := range best {
			lines = append(lines, e.Last)
		}
		quoted := words.Quote(text, activity.LongestError)
		const sentence = "%v keeps logging, %d times since %s and last at %s: %s"
		w := c.add(id, since, key, sentence, id, len(best), phrase.Seconds(since), phrase.Seconds(lines[len(lines)-1].At), quoted)
		w.proves(evidence.Logged, lines...)
	}
	return true
}

// persists reports whether some entries of one shape began long ago, and still go on.
func (c *chain) persists(same []*activity.Entry) bool {
	n := len(same)
	if n < leastRetries || same[0].Last.At > c.old {
		return false
	}
	previous, last := same[n-2].Last.At, same[n-1].Last.At
	return last > c.old || c.now-last < 2*(last-previous)
}
