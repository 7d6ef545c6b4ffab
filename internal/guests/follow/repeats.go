package follow

import (
	"fmt"

	"distsim/internal/guests/words"
	"distsim/sim"
	"distsim/sim/transcript/phrase"
)

// repeatKey is equal for the events of a node that one row can stand for: equal ones, and errors that differ only in
// numbers which the violation is not about.
func (f *follower) repeatKey(i int) line {
	e := f.events[i]
	switch {
	case e.Decisive || e.LastOfID || e.note != "" || (e.Kind == sim.KindReturn || f.lastWords[e]) && !e.Alarming() || e.IsMessage() && f.served[e.Message]:
		return line{e.Node, fmt.Sprint("#", e.Seq)}
	case e.Alarming() && !f.clued[e]:
		return line{e.Node, e.Shape}
	}
	return line{e.Node, e.Content}
}

// collapse lets one of each group of repeats stand for the others: the first of those with the best score. Two equal
// events that the violation is about remain two.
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
		first, last := f.events[group[0]], f.events[group[len(group)-1]]
		if len(group) < 2 || len(group) == 2 && (f.clued[first] || !first.Alarming()) {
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
		f.events[best].repeats = fmt.Sprintf("%d times from %s to %s", len(group), phrase.Seconds(first.At), phrase.Seconds(last.At))
		if first.At == last.At {
			f.events[best].repeats = fmt.Sprintf("%d times", len(group))
		}
	}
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
