package stress

import (
	"cmp"
	"slices"
)

// A Message is the summary of a failure, and the lowest seed that gives it.
type Message struct {
	Seed    uint64 `json:"seed"`
	Summary string `json:"summary"`
}

// keptMessages limits those of a group, since each seed may make up a new one.
const keptMessages = 4

func sameApartFromNumbers(a, b string) bool {
	return number.ReplaceAllString(a, "") == number.ReplaceAllString(b, "")
}

// addMessage keeps the different messages of the lowest seeds. One line of a test can catch several bugs.
func (g *group) addMessage(o *Outcome) {
	i := slices.IndexFunc(g.messages, func(m Message) bool { return sameApartFromNumbers(m.Summary, o.Summary) })
	if i < 0 {
		g.messages = append(g.messages, Message{o.Seed, o.Summary})
	} else if o.Seed < g.messages[i].Seed {
		g.messages[i] = Message{o.Seed, o.Summary}
	}
	slices.SortFunc(g.messages, func(a, b Message) int { return cmp.Compare(a.Seed, b.Seed) })
	g.messages = g.messages[:min(len(g.messages), keptMessages)]
}

// otherMessages returns those of an assertion that differ from its example's.
func (g *group) otherMessages() (others []Message) {
	for _, m := range g.messages {
		if g.example.Kind == "assertion" && g.example.Test.members == "" && !sameApartFromNumbers(m.Summary, g.example.Summary) {
			others = append(others, m)
		}
	}
	return others
}
