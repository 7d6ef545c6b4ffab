package run

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"distsim/sim"
)

// Restless is a sign that a healed system does not come to rest.
type Restless struct {
	What    string // the same in all runs that show it
	Example string
}

// message is what makes two sends the same.
type message struct {
	from, to   sim.NodeID
	kind, text string
	content    string // the text with the fields that reports hide
}

func (m message) String() string {
	return fmt.Sprintf("%v keeps sending %s to %v: %.200s", m.from, m.kind, m.to, m.text)
}

// sends counts equal messages.
type sends struct {
	order []message // as they were first sent
	times map[message]int
}

// watchSends counts from now on, but not heartbeats, nor the packets of guests.
func watchSends(w *sim.World, heartbeat func(sim.Message) bool) *sends {
	s := &sends{times: map[message]int{}}
	w.AddInvariant(sim.ObserveSends(func(w *sim.World, from, to sim.NodeID, m sim.Message) {
		if heartbeat != nil && heartbeat(m) || w.Internals().Guest(uint32(from)) != nil {
			return
		}
		x := message{from, to, kindOf(m), sim.Summary(m), w.Internals().FullSummary(m)}
		if s.times[x]++; s.times[x] == 1 {
			s.order = append(s.order, x)
		}
	}))
	return s
}

func kindOf(m sim.Message) string {
	if named, ok := m.(interface{ TypeName() string }); ok {
		return named.TypeName()
	}
	return strings.TrimPrefix(fmt.Sprintf("%T", m), "*")
}

// repeatedFrom is how many equal messages are more than a retry after a loss.
const repeatedFrom = 4

// about names the first repeated message that mentions one of the identifiers, or else the types of all
// repeated ones; "" if there is none.
func (s *sends) about(ids []string) string {
	if s == nil {
		return ""
	}
	repeated := slices.DeleteFunc(s.order, func(m message) bool { return s.times[m] < repeatedFrom })
	for _, m := range repeated {
		if slices.ContainsFunc(identifiers(m.text), func(id string) bool { return slices.Contains(ids, id) }) {
			return m.String()
		}
	}
	var kinds []string
	for _, m := range oneOfEachKind(repeated) {
		kinds = append(kinds, m.kind)
	}
	if len(kinds) == 0 {
		return ""
	}
	return "still repeated unchanged: " + strings.Join(kinds, ", ")
}

// identifiers are the words of a text that have a digit and are no plain number, such as n2 and c1#7.
func identifiers(text string) []string {
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`,;:=()[]{}"`, r) })
	return slices.DeleteFunc(words, func(word string) bool {
		return !strings.ContainsFunc(word, unicode.IsDigit) || !strings.ContainsFunc(word, unicode.IsLetter)
	})
}

func oneOfEachKind(all []message) (some []message) {
	for _, m := range all {
		if !slices.ContainsFunc(some, func(x message) bool { return x.kind == m.kind }) {
			some = append(some, m)
		}
	}
	return some
}

// watch runs on for as long as some message has been sent in every period of Hold.
func (r *Rest) watch(w *sim.World) (found []Restless) {
	sent, end := watchSends(w, r.Heartbeat), w.Now()+sim.Time(r.Bound)
	var always []message
	for first := true; first || len(always) > 0 && w.Now() < end; first = false {
		if !w.RunUntil(w.Now()+sim.Time(r.Hold)) || len(w.Violations()) > 0 {
			return nil
		}
		if first {
			always = sent.order
		}
		always = slices.DeleteFunc(always, func(m message) bool { return sent.times[m] == 0 })
		sent.order = nil
		clear(sent.times)
	}
	for _, m := range oneOfEachKind(always) {
		found = append(found, Restless{m.kind + " was repeated unchanged to the end", m.String()})
	}
	return found
}
