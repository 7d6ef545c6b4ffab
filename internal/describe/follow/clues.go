package follow

import (
	"slices"
	"strings"

	"distsim/internal/describe/conns"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/words"
	"distsim/sim"
)

// A clue is an identifier that is followed.
type clue struct {
	words.Word
	weight int
}

const (
	mostClues  = 24
	ubiquitous = 96 // events; a clue that more have says nothing, such as the ID of a server in each of its lines
	shortList  = 6  // identifiers; a text with more is about no one of them
)

// in is the weight of a clue in an event. A small number counts fully only with the same label, as in "token 7".
func (c clue) in(e *Event) (weight int) {
	for _, w := range e.Words {
		switch {
		case !w.Has(c.Word):
		case !c.Small() || w.Label == c.Label:
			return c.weight
		case c.Text != "0":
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
	add := func(weight int, names []words.Word) {
		for _, w := range names {
			known := slices.ContainsFunc(clues, func(c clue) bool { return c.Text == w.Text && (!w.Small() || c.Label == w.Label) })
			if !known && len(clues) < mostClues {
				clues = append(clues, clue{w, weight})
			}
		}
	}
	add(forClue, words.NamesIn(v.Text))
	if subject := words.Of(v.Subject); len(subject) == 1 {
		add(forClue, subject)
	}
	for _, op := range v.Operations {
		for _, text := range []string{op.Call, op.Result} {
			if names := words.NamesIn(text); len(names) <= shortList {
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
//
//	1.0s  c1 invokes submit("c1.3")
//	1.0s  n1 sends, for that operation: evalsha … 7f3a9c1e-0003-4b2d-a6e8 (binary)
//	1.2s  n3 sends lrem active 1 7f3a9c1e-0003-4b2d-a6e8
func (f *follower) withNewNames(clues []clue, tasks []*task) []clue {
	const most = 4
	added := 0
	for _, t := range tasks {
		for _, m := range t.requests {
			for _, w := range words.Of(m.Text + " " + m.Answer) {
				c := clue{w, forClue * 3 / 4}
				known := func(old clue) bool { return w.Has(old.Word) }
				if added == most || !looksGenerated(w) || slices.ContainsFunc(clues, known) {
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

// looksGenerated reports whether a word is a long identifier with hexadecimal digits, such as a UUID.
func looksGenerated(w words.Word) bool {
	const shortest = 12
	long := shortest <= len(w.Text) && len(w.Text) <= words.LongestWord
	return long && w.Identifier() && strings.ContainsAny(w.Text, "abcdef") && !timeOfDay.MatchString(w.Text)
}

// recurs reports whether the node of a task sends a name again in a request of the same shape, as it does the hash of a script.
func (f *follower) recurs(c clue, t *task) bool {
	return slices.ContainsFunc(f.events, func(e *Event) bool {
		return e.IsMessage() && e.Message.Sent.Node == t.begin.Node && e.Message.Sent.Seq > t.end.Seq && c.in(e) > 0 &&
			slices.ContainsFunc(t.requests, func(m *conns.Message) bool {
				return words.Shape(m.Text, m.Words) == words.Shape(e.Message.Text, e.Message.Words)
			})
	})
}

// argumentsIn are the plain words of a text that operations have as arguments, such as the account alice.
func argumentsIn(text string, events []*Event) []words.Word {
	return slices.DeleteFunc(words.Of(text), func(w words.Word) bool {
		return w.Identifier() || !slices.ContainsFunc(events, func(e *Event) bool {
			return e.Kind == sim.KindReturn && slices.ContainsFunc(e.Words, func(x words.Word) bool {
				return x.Text == w.Text && x.At > 0 && !strings.Contains(e.Content[:x.At], " -> ")
			})
		})
	})
}

// aliases are other names for the same thing, such as the job number of an order. They appear together with the clue,
// and never with another identifier of its form.
//
//	1.0s  n2 logs: c1.3 is job 53
//	1.1s  n3 receives from n2: POST /run {"Job":53}
func aliases(c clue, events []*Event) (names []words.Word) {
	if c.Small() || !c.Identifier() || c.matches(events) > ubiquitous {
		return nil
	}
	var others []*Event
	for _, e := range events {
		switch {
		case len(e.Identifiers()) > shortList:
		case slices.ContainsFunc(e.Words, func(w words.Word) bool { return w.Text != c.Text && w.Identifier() && form(w) == form(c.Word) }):
			others = append(others, e)
		case c.in(e) > 0 && len(names) < 4*mostClues:
			names = append(names, words.NamesIn(e.Content)...)
		}
	}
	return slices.DeleteFunc(names, func(w words.Word) bool {
		mentions := func(e *Event) bool { return words.Shared([]words.Word{w}, e.Words) > 0 }
		return !w.Identifier() || w.Has(c.Word) || slices.ContainsFunc(others, mentions)
	})
}

// form is a word without its digits.
func form(w words.Word) string {
	return strings.Map(func(r rune) rune {
		if '0' <= r && r <= '9' {
			return -1
		}
		return r
	}, w.Text)
}
