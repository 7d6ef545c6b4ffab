package export

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"distsim/internal/text/phrase"
	"distsim/sim"
)

// plain makes a text of one line of anything that a user wrote: what is not UTF-8 and what cannot
// be seen is spelled out, such as \xff and \n.
func plain(s string) string {
	var b strings.Builder
	for i := 0; i < len(s); {
		r, size := utf8.DecodeRuneInString(s[i:])
		switch {
		case r == utf8.RuneError && size == 1:
			fmt.Fprintf(&b, `\x%02x`, s[i])
		case r == '\n':
			b.WriteString(`\n`)
		case r == '\t':
			b.WriteString(`\t`)
		case r == ' ' || unicode.IsPrint(r):
			b.WriteRune(r)
		case r < 0x80:
			fmt.Fprintf(&b, `\x%02x`, r)
		default:
			fmt.Fprintf(&b, `\u%04x`, r)
		}
		i += size
	}
	return b.String()
}

// message is the type of a message and its summary.
func message(t *sim.Trace, r *sim.Record) string {
	return plain(phrase.Of(r, t.NameOf(&r.Core)).Message())
}

// event describes a record in one line, without its node.
func event(t *sim.Trace, r *sim.Record) string {
	return plain(phrase.Of(r, t.NameOf(&r.Core)).Action())
}

// changes are the view fields that a step changed, in words.
func changes(r *sim.Record) string {
	words := make([]string, len(r.Fields))
	for i, f := range r.Fields {
		words[i] = plain(f.Name) + " " + plain(f.Value())
	}
	return strings.Join(words, ", ")
}
