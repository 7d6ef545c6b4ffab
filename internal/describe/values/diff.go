package values

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// A Change is that of a field, or of a part of one: peers[n2].match, log[3:5].
type Change struct {
	Field string
	From  string // "": it was added
	To    string // "": it was removed
}

// String is the change in a few words: "term 1→2", "log[3]={Term:2}".
func (c Change) String() string {
	switch {
	case c.From == "":
		return c.Field + "=" + c.To
	case c.To == "":
		return c.Field + " removed (was " + c.From + ")"
	case strings.Contains(c.From+c.To, " "):
		return c.Field + " " + c.From + " → " + c.To
	}
	return c.Field + " " + c.From + "→" + c.To
}

// IsLoss reports whether the field has gone, has become zero or empty, or has a lower number or fewer items.
func (c Change) IsLoss() bool {
	from, err1 := strconv.ParseInt(c.From, 10, 64)
	to, err2 := strconv.ParseInt(c.To, 10, 64)
	if err1 == nil && err2 == nil {
		return to < from
	}
	empty := func(text string) bool {
		return slices.Contains([]string{"", `""`, "-", "nil", "false", "{}", "[]"}, text)
	}
	return !empty(c.From) && (empty(c.To) || strings.Count(c.To, " ") < strings.Count(c.From, " "))
}

// Loss completes "the restart lost": "maxRead: 7→0", "log[3]: {Term:2}".
func (c Change) Loss() string {
	if c.To == "" {
		return c.Field + ": " + c.From
	}
	c.Field += ":"
	return c.String()
}

// The room for values, in characters.
const (
	shortRoom = 24  // such a collection is printed whole, before and after
	oldRoom   = 160 // an earlier step has shown it
	newRoom   = 320
)

// diff lists the smallest parts in which two values differ. Either may be nil.
func diff(path string, a, b *value) []Change {
	switch {
	case equal(a, b), a == nil && b.text == "nil", b == nil && a.text == "nil": // the other is a pointer that is not followed
		return nil
	case a == nil:
		return []Change{{path, "", b.brief(newRoom)}}
	case b == nil:
		return []Change{{path, a.brief(oldRoom), ""}}
	case a.cut || b.cut:
		return nil
	case a.shape == scalar && b.shape == scalar:
		return []Change{OfTexts(path, a.text, b.text)}
	case a.shape != b.shape, a.ambiguous, b.ambiguous, path != "" && readsBetterWhole(a, b):
		return []Change{{path, a.brief(oldRoom), b.brief(newRoom)}}
	case a.shape == list:
		return diffLists(path, a.parts, b.parts)
	}
	return diffNamed(path, a, b)
}

func equal(a, b *value) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.name == b.name && a.text == b.text && slices.EqualFunc(a.parts, b.parts, equal)
}

func readsBetterWhole(a, b *value) bool {
	switch {
	case a.text == b.text, b.viewed, a.shape == record && a.own != b.own && !a.zero && !b.zero:
		return false
	case a.own && b.own:
		return !slices.ContainsFunc(b.parts, func(p *value) bool { return p.shape != scalar })
	case a.zero || b.zero:
		return a.shape != list || len(a.parts) != len(b.parts)
	}
	return a.shape != record && max(len(a.text), len(b.text)) <= shortRoom
}

// diffNamed compares records or tables.
func diffNamed(path string, a, b *value) (out []Change) {
	at := func(name string) string {
		if a.shape == table {
			return path + "[" + name + "]"
		}
		return strings.TrimPrefix(path+"."+name, ".")
	}
	old := map[string]*value{}
	for _, p := range a.parts {
		old[p.name] = p
	}
	for _, p := range b.parts {
		out = append(out, diff(at(p.name), old[p.name], p)...)
		delete(old, p.name)
	}
	for _, p := range a.parts {
		out = append(out, diff(at(p.name), old[p.name], nil)...)
	}
	return out
}

// diffLists leaves out the elements that both lists begin or end with.
func diffLists(path string, a, b []*value) (out []Change) {
	first := 0
	for len(a) > 0 && len(b) > 0 && equal(a[0], b[0]) {
		a, b = a[1:], b[1:]
		first++
	}
	for len(a) > 0 && len(b) > 0 && equal(a[len(a)-1], b[len(b)-1]) {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	if len(a) == len(b) {
		for i := range a {
			out = append(out, diff(fmt.Sprintf("%s[%d]", path, first+i), a[i], b[i])...)
		}
		return out
	}
	if len(a) > 0 {
		field, text := stretch(path, first, a, oldRoom)
		out = append(out, Change{Field: field, From: text})
	}
	if len(b) > 0 {
		field, text := stretch(path, first, b, newRoom)
		out = append(out, Change{Field: field, To: text})
	}
	return out
}

// stretch names and prints some elements of a list.
func stretch(path string, first int, parts []*value, room int) (field, text string) {
	if len(parts) == 1 {
		return fmt.Sprintf("%s[%d]", path, first), parts[0].brief(room)
	}
	all := value{shape: list, parts: parts, text: listText(parts)}
	return fmt.Sprintf("%s[%d:%d]", path, first, first+len(parts)), all.brief(room)
}

// OfTexts is the change between two texts. Long ones are shortened where they do not differ.
func OfTexts(field, from, to string) Change {
	const context = 12
	a, b := []rune(from), []rune(to)
	head, tail := 0, 0
	for head < min(len(a), len(b)) && a[head] == b[head] {
		head++
	}
	for head+tail < min(len(a), len(b)) && a[len(a)-1-tail] == b[len(b)-1-tail] {
		tail++
	}
	cut := func(text []rune) string {
		if tail > 2*context {
			text = append(text[:len(text)-tail+context], '…')
		}
		if head > 2*context {
			return "…" + string(text[head-context:])
		}
		return string(text)
	}
	return Change{field, Shorten(cut(a), oldRoom), Shorten(cut(b), newRoom)}
}
