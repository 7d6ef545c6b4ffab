package phrase

import (
	"cmp"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Seconds prints a time in nanoseconds to the millisecond, rounded down: 1.338s.
func Seconds[T ~int64](ns T) string { return fmt.Sprintf("%d.%03ds", ns/1e9, ns/1e6%1000) }

// Clock returns how to print the times of some steps, in order: as Seconds does, or to the microsecond
// if they are of a fast protocol, where milliseconds would tell few of them apart.
func Clock[S any](steps []S, at func(S) int64) func(ns int64) string {
	instants, milliseconds := 1, 1
	for i := 1; i < len(steps); i++ {
		if a, b := at(steps[i-1]), at(steps[i]); a/1e6 != b/1e6 {
			instants, milliseconds = instants+1, milliseconds+1
		} else if a/1e4 != b/1e4 {
			instants++
		}
	}
	few := instants < 3 || instants <= 6 && milliseconds >= 3
	if few || 3*milliseconds > 2*instants || at(steps[len(steps)-1]) >= 100e6 {
		return Seconds[int64]
	}
	return func(ns int64) string { return fmt.Sprintf("%d.%06ds", ns/1e9, ns/1e3%1e6) }
}

// Bare is the name of a type or timer without its part and package: Append for raft/raft.Append.
func Bare(name string) string { return name[strings.LastIndexAny(name, "/.")+1:] }

// TypeName is Bare without type arguments: Reply for kv.Reply[kv.Value]. Of a slice it is the name of the elements.
func TypeName(name string) string {
	generic, _, _ := strings.Cut(name, "[")
	return Bare(cmp.Or(generic, name))
}

// WithFields puts the name of a message's type before its fields or its summary: Append{Term:2}.
func WithFields(name, fields string) string {
	switch {
	case fields == "" || fields == "{}":
		return name
	case strings.HasPrefix(fields, "{"):
		return name + fields
	}
	return name + "{" + fields + "}"
}

// LastName is the name of a field without the parts and structs around it: term for raft.term.
func LastName(field string) string { return field[strings.LastIndex(field, ".")+1:] }

// Printable replaces line breaks, control characters and all else that cannot be printed by spaces.
// Use package escape where the reader must see which characters they were.
func Printable(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return ' '
		}
		return r
	}, text)
}

// Cut shortens a text to at most width characters, the last being an ellipsis. A width of 0 is no limit.
func Cut(text string, width int) string {
	if width <= 0 || utf8.RuneCountInString(text) <= width {
		return text
	}
	return strings.TrimRight(string([]rune(text)[:width-1]), " ") + "…"
}

// Wrap breaks a text into lines of at most width characters. It breaks at a space unless that
// would leave half of the line empty. An empty text is one empty line.
func Wrap(text string, width int) []string {
	var lines []string
	runes, width := []rune(text), max(width, 1)
	for len(runes) > width {
		cut := width
		for cut > 0 && runes[cut] != ' ' {
			cut--
		}
		if cut <= width/2 {
			cut = width
		}
		lines = append(lines, strings.TrimRight(string(runes[:cut]), " "))
		runes = []rune(strings.TrimLeft(string(runes[cut:]), " "))
	}
	return append(lines, string(runes))
}
