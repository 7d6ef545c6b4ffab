package txn

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"

	"distsim/checker"
	"distsim/sim/history/ops"
)

// How much a sentence quotes.
const (
	longestText  = 60 // characters of a key or a value
	longestList  = 8  // elements
	longestChain = 6  // dependencies
)

// describeCycle names a cycle and words its dependencies.
func (a *analysis) describeCycle(s scope, cycle []link) Anomaly {
	name := [...]string{"G0", "G1c", "G-single", "G2-item"}[s.class]
	if s.class == snapshotCycles && countRW(cycle) > 1 {
		name = "G-nonadjacent"
	}
	name += [...]string{"", "-process", "-realtime"}[s.ordering]

	var txns, witnesses []node
	var sentences []string
	var dependencies []checker.Dependency
	for _, l := range cycle {
		d := a.dependency(l)
		d.Inferred = l.reason != 0 || l.kind == ww && a.isUnread(l)
		if l.reason != 0 {
			reason := joinProcessRuns(a.reasons[l.reason])
			d.Text += " (" + a.because(l, reason) + ")"
			for _, r := range reason {
				witnesses = append(witnesses, r.from, r.to)
			}
		}
		txns, sentences, dependencies = append(txns, l.from), append(sentences, d.Text), append(dependencies, d)
	}
	evidence := chain(sentences, "; ")
	if missing, reader := a.markMiss(s, cycle, dependencies); missing != "" {
		evidence = missing + "; no order explains that: " + evidence
		witnesses = append(witnesses, reader)
	}
	x := a.anomaly(name, s, evidence, append(txns, witnesses...))
	x.Cycle = dependencies
	return x
}

// dependency describes one edge.
func (a *analysis) dependency(l link) checker.Dependency {
	from, to := a.id(l.from), a.id(l.to)
	switch l.kind {
	case process:
		return checker.Dependency{Kind: "process", Text: fmt.Sprintf("%v came before %v in the same session", from, to)}
	case realtime:
		return checker.Dependency{Kind: "realtime", Text: fmt.Sprintf("%v completed before %v began", from, to)}
	}
	k := &a.keys[a.writes[max(l.older, l.newer)].key]
	name, older, newer := short(k.name), short(a.writes[l.older].value), short(a.writes[l.newer].value)
	switch {
	case l.kind == ww && l.reason == 0 && a.isUnread(l) && a.writes[l.older].position != 0:
		return checker.Dependency{Kind: "ww", Key: k.name, Text: fmt.Sprintf(
			"%v appended %s to %s, and the %s of %v could only follow it, since no read has that", from, older, name, newer, to)}
	case l.kind == ww:
		return checker.Dependency{Kind: "ww", Key: k.name, Text: fmt.Sprintf("%v %s %s to %s before %v %[2]s %[6]s", from, k.past(), older, name, to, newer)}
	case l.kind == wr:
		return checker.Dependency{Kind: "wr", Key: k.name, Text: fmt.Sprintf("%v %s %s to %s, and %v read it", from, k.past(), older, name, to)}
	case !k.isList():
		name = shortRead(ops.TxnRead{Key: k.name, Value: a.writes[l.older].value})
	}
	return checker.Dependency{Kind: "rw", Key: k.name, Text: fmt.Sprintf("%v read %s and missed the %s that %v %s", from, name, newer, to, k.past())}
}

// because says why the older version of a link is the older one.
func (a *analysis) because(l link, reason []link) string {
	older, newer := &a.writes[l.older], &a.writes[l.newer]
	var sentences []string
	for _, r := range reason {
		sentences = append(sentences, a.dependency(r).Text)
	}
	text := fmt.Sprintf("%s is older than %s, because %s", short(older.value), short(newer.value), chain(sentences, ", and "))
	if last := reason[len(reason)-1].to; last != newer.txn {
		text += fmt.Sprintf(", and %v read %s", a.id(last), shortRead(ops.TxnRead{Key: a.keys[newer.key].name, Value: newer.value}))
	}
	return text
}

// chain joins the sentences of a path, and counts those that are too many.
func chain(sentences []string, separator string) string {
	if more := len(sentences) - longestChain; more > 1 {
		return fmt.Sprintf("%s%s%d more dependencies follow", strings.Join(sentences[:longestChain], separator), separator, more)
	}
	return strings.Join(sentences, separator)
}

func (k *key) verb() string {
	if k.isList() {
		return "append"
	}
	return "write"
}

func (k *key) past() string {
	if k.isList() {
		return "appended"
	}
	return "wrote"
}

// short is a user's text as a part of one line.
func short(text string) string {
	if r := []rune(text); len(r) > longestText {
		text = string(r[:longestText]) + "…"
	}
	if strings.ContainsFunc(text, unicode.IsControl) {
		return strconv.Quote(text)
	}
	return text
}

// shortList keeps the end of a long list, where transactions differ.
func shortList(list []string) string {
	var parts []string
	if len(list) > longestList {
		parts, list = []string{"…"}, list[len(list)-longestList:]
	}
	for _, element := range list {
		parts = append(parts, short(element))
	}
	return "[" + strings.Join(parts, " ") + "]"
}

func shortRead(r ops.TxnRead) string {
	switch {
	case r.Value != "":
		return short(r.Key) + "=" + short(r.Value)
	case len(r.List) > 0:
		return short(r.Key) + "=" + shortList(r.List)
	}
	return short(r.Key) + "=nil"
}
