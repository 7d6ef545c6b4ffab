// Package english counts things and joins words.
//
// The names of causes, which users store, and the summaries of messages are made with it. So its output must not change.
package english

import (
	"fmt"
	"strconv"
	"strings"
)

// Number is the type of a count.
type Number interface{ ~int | ~uint64 }

// Agree selects the form of a word for a count: "is" for 1, and otherwise "are".
func Agree[N Number](n N, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// Count is a number with its noun: 1 crash, 2 crashes.
func Count[N Number](n N, one, many string) string {
	return fmt.Sprintf("%d %s", n, Agree(n, one, many))
}

// Plural is Count for a noun whose plural adds an s: 1 seed, 2 seeds.
func Plural[N Number](n N, noun string) string { return Count(n, noun, noun+"s") }

// Amount is Plural for a number that may be large: 3,000 seeds.
func Amount[N Number](n N, noun string) string { return Thousands(n) + " " + Agree(n, noun, noun+"s") }

// Thousands is a number with a comma between groups of three digits: 281,733.
func Thousands[N Number](n N) string {
	text := strconv.FormatUint(uint64(n), 10)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// And joins words as in "a, b and c".
func And(words []string) string { return join(words, " and ") }

// Or joins words as in "a, b or c".
func Or(words []string) string { return join(words, " or ") }

func join(words []string, conjunction string) string {
	last := len(words) - 1
	if last < 1 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:last], ", ") + conjunction + words[last]
}

// Some lists the first words, and counts the others: "a, b and 3 more".
func Some(words []string, most int) string {
	if len(words) <= most {
		return strings.Join(words, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(words[:most], ", "), len(words)-most)
}
