package activity

import (
	"slices"
	"strings"
	"time"

	"distsim/internal/lazyregexp"
	"distsim/sim"
)

// A clue is an identifier that is followed.
type clue struct {
	word
	weight int
}

const (
	mostClues  = 24
	ubiquitous = 96 // events; a clue that more have says nothing, such as the ID of a server in each of its lines
	shortList  = 6  // identifiers; a text with more is about no one of them
)

// in is the weight of a clue in an event. A small number counts fully only with the same label, as in "token 7".
func (c clue) in(e *Event) (weight int) {
	for _, w := range e.words {
		switch {
		case !w.has(c.word):
		case !c.small() || w.label == c.label:
			return c.weight
		case c.text != "0":
			weight = c.weight / 4
		}
	}
	return weight
}

// matches counts the events that have a clue.
func (c clue) matches(events []*Event) (n int) {
	for _, e := range events {
		n += min(c.in(e), 1)
	}
	return n
}

// cluesOf takes the identifiers from a violation, and adds their aliases.
func cluesOf(v Violation, events []*Event) (clues []clue) {
	add := func(weight int, words []word) {
		for _, w := range words {
			known := slices.ContainsFunc(clues, func(c clue) bool { return c.text == w.text && (!w.small() || c.label == w.label) })
			if !known && len(clues) < mostClues {
				clues = append(clues, clue{w, weight})
			}
		}
	}
	add(forClue, namesIn(v.Text))
	if subject := wordsOf(v.Subject); len(subject) == 1 {
		add(forClue, subject)
	}
	for _, op := range v.Operations {
		for _, text := range []string{op.Call, op.Result} {
			if names := namesIn(text); len(names) <= shortList {
				add(forClue*3/4, names)
			}
		}
	}
	add(forClue*3/4, argumentsIn(v.Text, events))
	for _, c := range slices.Clone(clues) {
		add(c.weight*2/3, aliases(c, events))
	}
	return clues
}

// withNewNames adds the long identifiers that first appear in the requests for the named operations, such as the UUID
// that a library gives to a job whose payload it encodes.
func (f *follower) withNewNames(clues []clue, tasks []*task) []clue {
	const shortest, most = 12, 4
	added := 0
	for _, t := range tasks {
		for _, m := range t.requests {
			for _, w := range wordsOf(m.Text + " " + m.answer) {
				c := clue{w, forClue * 3 / 4}
				if added == most || !w.identifier() || len(w.text) < shortest || len(w.text) > longestWord || !strings.ContainsAny(w.text, "abcdef") || timeOfDay.MatchString(w.text) ||
					slices.ContainsFunc(clues, func(known clue) bool { return w.has(known.word) }) {
					continue
				}
				first := slices.IndexFunc(f.events, func(e *Event) bool { return c.in(e) > 0 })
				if first >= 0 && f.events[first].Seq > t.begin.Seq && !f.recurs(c, t) {
					clues, added = append(clues, c), added+1
				}
			}
		}
	}
	return clues
}

var timeOfDay = lazyregexp.New(`^\d{4}-\d\d-\d\d`)

// recurs reports whether the node of a task sends a name again in a request of the same shape, as it does the hash of a script.
func (f *follower) recurs(c clue, t *task) bool {
	return slices.ContainsFunc(f.events, func(e *Event) bool {
		return e.IsMessage() && e.Message.Sent.Node == t.begin.Node && e.Message.Sent.Seq > t.end.Seq && c.in(e) > 0 &&
			slices.ContainsFunc(t.requests, func(m *Message) bool { return shapeOf(m.Text, m.words) == shapeOf(e.Message.Text, e.Message.words) })
	})
}

// namesIn are the words of a text that are in quotes or have a digit, except for nodes and durations.
func namesIn(text string) []word {
	return slices.DeleteFunc(wordsOf(text), func(w word) bool {
		if strings.HasSuffix(text[:w.at], `"`) {
			return strings.HasPrefix(text[w.at+len(w.text):], `":`) // a key of JSON
		}
		_, notNode := sim.ParseNodeID(w.text)
		_, notDuration := time.ParseDuration(w.text)
		return !w.identifier() || notNode == nil || notDuration == nil
	})
}

// argumentsIn are the plain words of a text that operations have as arguments, such as the account alice.
func argumentsIn(text string, events []*Event) []word {
	return slices.DeleteFunc(wordsOf(text), func(w word) bool {
		return w.identifier() || !slices.ContainsFunc(events, func(e *Event) bool {
			return e.Kind == sim.KindReturn && slices.ContainsFunc(e.words, func(x word) bool {
				return x.text == w.text && x.at > 0 && !strings.Contains(e.Content[:x.at], " -> ")
			})
		})
	})
}

// aliases are other names for the same thing, such as the job number of an order. They appear together with the clue,
// and never with another identifier of its form.
func aliases(c clue, events []*Event) (names []word) {
	if c.small() || !c.identifier() || c.matches(events) > ubiquitous {
		return nil
	}
	var others []*Event
	for _, e := range events {
		switch {
		case len(e.Identifiers()) > shortList:
		case slices.ContainsFunc(e.words, func(w word) bool { return w.text != c.text && w.identifier() && form(w) == form(c.word) }):
			others = append(others, e)
		case c.in(e) > 0 && len(names) < 4*mostClues:
			names = append(names, namesIn(e.Content)...)
		}
	}
	return slices.DeleteFunc(names, func(w word) bool {
		return !w.identifier() || w.has(c.word) || slices.ContainsFunc(others, func(e *Event) bool { return shared([]word{w}, e.words) > 0 })
	})
}

// form is a word without its digits.
func form(w word) string {
	return strings.Map(func(r rune) rune {
		if '0' <= r && r <= '9' {
			return -1
		}
		return r
	}, w.text)
}
