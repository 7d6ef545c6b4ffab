package traffic

import (
	"fmt"
	"strconv"
	"strings"

	"distsim/internal/lazyregexp"
)

// A datum is a decoded value of gob or MessagePack.
type datum struct {
	text    string
	members []member // of a struct
}

type member struct{ name, text string }

var secretMember = lazyregexp.New(`(?i)(password|passwd|secret|apikey|(access|refresh|auth)token)$`)

// structOf reads {Term:2 Granted:false}.
func structOf(members []member) datum {
	text := ""
	for _, m := range members {
		if strings.ContainsAny(m.text, `"(`) && secretMember.MatchString(m.name) {
			m.text = hidden
		}
		text = join(text, " ", m.name+":"+m.text)
	}
	return datum{"{" + text + "}", members}
}

// get is the text of a member, or "".
func (d datum) get(name string) string {
	for _, m := range d.members {
		if m.name == name {
			return m.text
		}
	}
	return ""
}

// braced puts any value in braces, as a struct is.
func (d datum) braced() string {
	if strings.HasPrefix(d.text, "{") {
		return d.text
	}
	return "{" + d.text + "}"
}

// unquoted is the text of a string without its quotes.
func unquoted(text string) string {
	if len(text) < 2 {
		return text
	}
	return text[1 : len(text)-1]
}

// bytesOf shows a string. Of binary data it has the length and the meaningful runs, unless it is as short as a number.
func bytesOf(b []byte) datum {
	const number = 8
	if len(b) <= number || isText(b) {
		return datum{text: quoted(b)}
	}
	text := fmt.Sprintf("%d B", len(b))
	for _, run := range printableRun.Compiled().FindAll(b, maxValue) {
		if meaningful.Match(run) {
			text = join(text, " ", quoted(run))
		}
	}
	return datum{text: "(" + cut(text, maxValue) + ")"}
}

// listOf shows a short list whole. A long one has its length, and then the terms of log entries, as in
// [len 5, terms 1×3 2×2], or else its beginning.
func listOf(elements []datum) datum {
	text := ""
	for _, e := range elements {
		text = join(text, " ", e.text)
	}
	switch {
	case len(text) <= maxValue || len(elements) == 1:
		return datum{text: "[" + text + "]"}
	case elements[0].get("Term") != "":
		text = "terms " + termsOf(elements)
	}
	return datum{text: fmt.Sprintf("[len %d, %s]", len(elements), cut(text, maxValue))}
}

func termsOf(entries []datum) (text string) {
	for len(entries) > 0 {
		term, n := entries[0].get("Term"), 1
		for n < len(entries) && entries[n].get("Term") == term {
			n++
		}
		text = join(text, " ", strings.TrimSuffix(term+"×"+strconv.Itoa(n), "×1"))
		entries = entries[n:]
	}
	return text
}

// A cursor reads values whose length is not known in advance. After the first problem it returns only zeros.
type cursor struct {
	data           []byte
	at             int
	short, invalid bool
}

func (c *cursor) ok() bool { return !c.short && !c.invalid }

// require makes the data invalid unless a condition holds, or the data has ended before.
func (c *cursor) require(holds bool) bool {
	c.invalid = c.invalid || !holds && !c.short
	return c.ok()
}

func (c *cursor) take(n uint64) []byte {
	c.short = c.short || !c.invalid && n > uint64(len(c.data)-c.at)
	if !c.ok() {
		return nil
	}
	c.at += int(n)
	return c.data[c.at-int(n) : c.at]
}

// bigEndian reads a number of n bytes.
func (c *cursor) bigEndian(n uint64) uint64 {
	r := reader(c.take(n))
	return r.uint(len(r))
}

// list reads n elements, each of which must take at least a byte.
func (c *cursor) list(n uint64, element func() datum) datum {
	var all []datum
	for ; n > 0 && c.ok(); n-- {
		all = append(all, element())
	}
	if !c.ok() {
		return datum{text: "[…]"}
	}
	return listOf(all)
}

// length is the result of protocol.next.
func (c *cursor) length() int {
	switch {
	case c.invalid:
		return foreign
	case c.short:
		return incomplete
	}
	return c.at
}

// An rpcCall is a request that waits for its reply.
type rpcCall struct {
	method string
	exchange
}

func (t *title) call(method string, args datum) *rpcCall {
	c := &rpcCall{method: method}
	t.say(method + args.braced())
	t.request(&c.exchange, part{Text: method + args.braced()})
	return c
}

// result adds a reply, or the error if that is not "".
func (t *title) result(c *rpcCall, reply datum, err string) {
	text := reply.braced()
	if err != "" {
		text = "(error) " + err
	}
	t.say(c.method + " reply " + text)
	t.reply(&c.exchange, part{Text: text, Failed: err != ""})
}
