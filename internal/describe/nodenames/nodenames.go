// Package nodenames puts the names of sim.World.AddNamedServer into text for people.
//
// A sim.NodeID prints itself without knowing its world, and tests with different names run side by side. So
// reports are written with n1 and c3, and get their names last.
package nodenames

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"distsim/sim"
	"distsim/sim/history"
)

// Names are those of one run. A nil *Names changes nothing.
type Names struct {
	of  map[string]string // by n1
	own map[mention]bool  // in the run's log lines, operations and messages

	legend []string
}

// A mention is a word that looks like a node, with the bytes around it.
type mention struct{ before, word, after string }

// How many bytes around a word tell one mention from another. Reports quote parts of the user's texts, so few.
const contextBefore, contextAfter = 4, 1

var nodeLike = regexp.MustCompile(`\b[nc]\d+\b`)

// Of returns the names of a run, or nil if it has none. For a trace without records, pass the run's operations.
func Of(t *sim.Trace, operations ...history.Op) *Names {
	if t == nil || len(t.NodeNames) == 0 {
		return nil
	}
	n := &Names{of: map[string]string{}, own: map[mention]bool{}}
	for _, id := range slices.Sorted(maps.Keys(t.NodeNames)) {
		n.of[id.String()] = t.NodeNames[id]
		n.legend = append(n.legend, id.String()+" is "+t.NodeNames[id])
	}
	for _, r := range t.Records() {
		if r.Kind == sim.KindLog || r.Kind == sim.KindInvoke || r.Kind == sim.KindReturn || r.Kind == sim.KindSend {
			n.protect(r.Text)
		}
	}
	for _, op := range operations {
		n.protect(op.String())
	}
	return n
}

// protect notes the words in a user's text that In must leave alone.
func (n *Names) protect(text string) {
	for _, at := range nodeLike.FindAllStringIndex(text, -1) {
		if m := mentionAt(text, at); n.of[m.word] != "" {
			n.own[m] = true
		}
	}
}

func mentionAt(text string, at []int) mention {
	from, to := at[0], at[1]
	return mention{text[max(from-contextBefore, 0):from], text[from:to], text[to:min(to+contextAfter, len(text))]}
}

// In replaces the nodes in a text by their names. It leaves alone what is in quotes, what the text repeats from the
// run's log lines, operations and messages, and ids, such as c3#1 and c3.1.
func (n *Names) In(text string) string {
	if n == nil {
		return text
	}
	var out strings.Builder
	done := 0
	for _, at := range nodeLike.FindAllStringIndex(text, -1) {
		if m := mentionAt(text, at); n.of[m.word] != "" && !continuesID(text[at[1]:]) && !inQuotes(text[:at[0]]) && !n.quoted(m) {
			out.WriteString(text[done:at[0]] + n.of[m.word])
			done = at[1]
			if strings.HasPrefix(text[done:], " "+n.of[m.word]+"(") { // an operation with the name of its client
				out.WriteString(" calls")
			}
		}
	}
	return out.String() + text[done:]
}

// continuesID reports whether the text after a node makes it the id of an operation, or a unique value.
func continuesID(rest string) bool {
	return strings.HasPrefix(rest, "#") || len(rest) > 1 && rest[0] == '.' && '0' <= rest[1] && rest[1] <= '9'
}

// inQuotes reports whether a text ends within a quoted string.
func inQuotes(text string) bool {
	line := text[strings.LastIndexByte(text, '\n')+1:]
	return (strings.Count(line, `"`)-strings.Count(line, `\"`))%2 == 1
}

// Legend says which node has which name: "n1 is orders, c3 is audit".
func (n *Names) Legend() string { return strings.Join(n.legend, ", ") }

// quoted reports whether a mention is the user's. One at the start or end of the user's text has less context there.
func (n *Names) quoted(m mention) bool {
	if strings.HasSuffix(m.before, "gs: ") && n.own[mention{"", m.word, m.after}] { // as in "orders logs: n1 is up"
		return true
	}
	for i := range len(m.before) {
		if n.own[mention{m.before[i:], m.word, m.after}] || n.own[mention{m.before[i:], m.word, ""}] {
			return true
		}
	}
	return false
}

// Replace applies In to several texts.
func (n *Names) Replace(texts ...*string) {
	for _, text := range texts {
		*text = n.In(*text)
	}
}
