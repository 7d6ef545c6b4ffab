package planfile

import (
	"fmt"
	"slices"
	"strings"

	"distsim/sim"
	"distsim/sim/history/ops"
)

// decoder collects what is wrong while it reads.
type decoder struct {
	file  string
	own   ops.Vocabulary // what the clients of the plan's scenario ask; may be nil
	known ops.Vocabulary // those, and what all others do
	errs  Errors

	names func() map[sim.NodeID]string // nil once it has given named
	named map[sim.NodeID]string
}

// fail reports a mistake. If its text has a character that only looks right, that is the cause.
func (d *decoder) fail(at *node, format string, args ...any) {
	d.errs = append(d.errs, &Error{d.file, at.line, at.col, fmt.Sprintf(format, args...) + at.cause()})
}

// cause is a hint to what makes a text another than it seems, or "".
func (n *node) cause() string {
	switch what := odd(n.text); {
	case what != "":
		return "; " + what
	case strings.Contains(n.text, "/*"), strings.HasPrefix(n.text, "//"), strings.Contains(n.text, " //"):
		return "; " + slashes
	default:
		return ""
	}
}

// fields is a mapping being read: each key is taken once, and what is left over
// at the end is unknown.
type fields struct {
	d     *decoder
	at    *node
	what  string // is described, for messages
	taken []string
	asked []string // every key that would have been understood
	none  bool     // it is no mapping, which has been said
}

// mapping begins to read n, which must be a mapping.
func (d *decoder) mapping(n *node, what string) *fields {
	if n.shape != mapping {
		d.fail(n, "%s is %v; want a mapping such as {key: value}", what, n.shape)
		n = &node{line: n.line, col: n.col, shape: mapping}
		return &fields{d: d, at: n, what: what, none: true}
	}
	return &fields{d: d, at: n, what: what}
}

// take is the value of a key, or nil.
func (f *fields) take(key string) *node {
	f.asked = append(f.asked, key)
	n := f.at.find(key)
	if n == nil {
		return nil
	}
	f.taken = append(f.taken, key)
	if n.shape == nothing {
		f.d.fail(n, "%s has no value; write one or remove the line", key)
		return nil
	}
	return n
}

// need is take for a key that must be there.
func (f *fields) need(key, example string) *node {
	n := f.take(key)
	if n != nil || f.none || slices.Contains(f.taken, key) {
		return n
	}
	if at := f.garbled(key); at != nil {
		f.taken = append(f.taken, at.text)
		f.d.fail(at, "%s has no key %s; did you mean %s?", f.what, show(at.text), key)
		return nil
	}
	f.d.fail(f.at, "%s lacks %s; write %s: %s", f.what, key, key, example)
	return nil
}

// garbled is a key with another in it, such as +version in a diff and “version” in quotes.
func (f *fields) garbled(key string) *node {
	for _, p := range f.at.pairs {
		if len(key) > 3 && strings.Contains(strings.ToLower(p.key.text), key) {
			return p.key
		}
	}
	return nil
}

// done reports the keys that nobody took.
func (f *fields) done() {
	for _, p := range f.at.pairs {
		switch {
		case slices.Contains(f.taken, p.key.text):
		case p.value.shape == nothing && strings.Trim(p.key.text, "0123456789") == "":
			f.d.fail(p.key, "a comma ends the number before it; write 10000, not 10,000")
		case strings.HasPrefix(p.key.text, "//"), strings.HasPrefix(p.key.text, "/*"):
			f.d.fail(p.key, slashes)
		default:
			f.d.fail(p.key, "%s has no key %s; %s", f.what, show(p.key.text), suggestion(p.key.text, f.asked))
		}
	}
}

// items is the value of a list.
func (d *decoder) items(n *node, what string) []*node {
	if n.shape != list {
		d.fail(n, "%s is %v; want a list", what, n.shape)
	}
	return n.items
}

// show prints a piece of the input in a message, short and without control
// characters.
func show(s string) string {
	const most = 40
	if r := []rune(s); len(r) > most {
		s = string(r[:most]) + "…"
	}
	return fmt.Sprintf("%q", s)
}
