package follow

import (
	"fmt"

	"distsim/internal/describe/conns"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// repeatKey is equal for the events of a node that one row can stand for: equal ones, and errors that differ only in
// numbers which the violation is not about.
func (f *follower) repeatKey(i int) line {
	e := f.events[i]
	switch {
	case f.standsAlone(e):
		return line{e.Node, fmt.Sprint("#", e.Seq)}
	case e.Alarming() && !f.clued[e]:
		return line{e.Node, e.Shape}
	}
	return line{e.Node, e.Content}
}

// standsAlone reports whether an event needs a row of its own, even if others are equal to it.
func (f *follower) standsAlone(e *Event) bool {
	singledOut := e.Decisive || e.LastOfID || e.note != ""
	milestone := (e.Kind == sim.KindReturn || f.lastWords[e]) && !e.Alarming()
	served := e.IsMessage() && f.served[e.Message]
	return singledOut || milestone || served
}

// collapse lets one of each group of repeats stand for the others: the first of those with the best score. Two equal
// events that the violation is about remain two.
// These become one row:
//
//	11.0s  n1 logs: renewal 10 failed
//	12.0s  n1 logs: renewal 11 failed
//	13.0s  n1 logs: renewal 12 failed
func (f *follower) collapse() {
	var order []line
	groups := map[line][]int{}
	for i := range f.events {
		key := f.repeatKey(i)
		if groups[key] == nil {
			order = append(order, key)
		}
		groups[key] = append(groups[key], i)
	}
	for _, key := range order {
		group := groups[key]
		first := f.events[group[0]]
		tellingPair := len(group) == 2 && (f.clued[first] || !first.Alarming())
		if len(group) < 2 || tellingPair {
			continue
		}
		best := group[0]
		for _, i := range group {
			if f.score[i] > f.score[best] {
				best = i
			}
		}
		for _, i := range group {
			f.score[i] = points(f.score[i], i == best)
		}
		f.events[best].standsForOthers = true
	}
}

// howOften counts all events like one that stands for others, also those with rows of their own, and says if they differ.
func (f *follower) howOften(e *Event) string {
	byShape := e.Alarming() && !f.clued[e]
	n, differ := 0, false
	first, last := e.At, e.At
	for _, x := range f.all {
		if x.Node != e.Node || x.Shape != e.Shape || !byShape && x.Content != e.Content {
			continue
		}
		n++
		first, last = min(first, x.At), max(last, x.At)
		otherSender := e.IsMessage() && x.IsMessage() && x.From() != e.From()
		differ = differ || x.Content != e.Content || otherSender
	}
	text := fmt.Sprintf("%d times", n)
	if differ {
		text = fmt.Sprintf("one of %d like it", n)
	}
	if first == last {
		return text
	}
	return fmt.Sprintf("%s from %s to %s", text, phrase.Seconds(first), phrase.Seconds(last))
}

// demoteMessages hides a request behind the log line that it led to, and halves the score of one for which the
// client's operation says much the same. Of these, only the second row is shown:
//
//	1.0s  n2 receives from n1: charge c1.3
//	1.0s  n2 logs: charged c1.3 (on charge c1.3 from n1)
func (f *follower) demoteMessages() {
	lines := f.bestLines()
	for i, e := range f.events {
		if e.Decisive || !e.IsMessage() {
			continue
		}
		if j, logged := lines[e.Message]; logged && e.note == "" {
			f.score[i], f.score[j] = 0, max(f.score[i], f.score[j])
		} else if e.Message.Sent.Node.IsClient() && !e.Message.Disturbed() {
			f.score[i] /= 2
		}
	}
}

// bestLines has, for each message that has led to log lines, the place of the first with the best score.
func (f *follower) bestLines() map[*conns.Message]int {
	lines := map[*conns.Message]int{}
	for i, e := range f.events {
		if e.Kind != sim.KindLog || e.Message == nil {
			continue
		}
		if j, known := lines[e.Message]; !known || f.score[i] > f.score[j] {
			lines[e.Message] = i
		}
	}
	return lines
}

// tellApart makes the quotes of events that begin alike keep the words in which they differ.
func tellApart(told []*Event) {
	const sameStart = 20
	for _, a := range told {
		for _, b := range told {
			if n := min(len(a.Content), len(b.Content), sameStart); a.Content != b.Content && a.Content[:n] == b.Content[:n] {
				x, _ := a.Sentence()
				if y, _ := b.Sentence(); x == y {
					a.keep = append(words.Differences(a.Content, b.Content), a.keep...)
					b.keep = append(words.Differences(a.Content, b.Content), b.keep...)
				}
			}
		}
	}
}
