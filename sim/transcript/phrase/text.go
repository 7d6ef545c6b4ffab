package phrase

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Seconds prints a time in nanoseconds to the millisecond, rounded down: 1.338s.
func Seconds[T ~int64](ns T) string { return fmt.Sprintf("%d.%03ds", ns/1e9, ns/1e6%1000) }

// Count prints a number and its noun: 1 fault, 2 faults.
func Count[T ~int | ~uint64](n T, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}

// Bare is the name of a type or timer without its part and package: Append for raft/raft.Append.
func Bare(name string) string { return name[strings.LastIndexAny(name, "/.")+1:] }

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
