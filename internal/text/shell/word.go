package shell

import (
	"fmt"
	"regexp"
	"runtime"
	"strings"

	"distsim/internal/text/escape"
)

// Word is a word as this system's shell must be given it.
func Word(word string) string {
	if runtime.GOOS == "windows" {
		return quotedForWindows(word)
	}
	return quotedForPOSIX(word)
}

func quotedForPOSIX(word string) string {
	if isPlain(word, "-_./=:,+@%#") && word[0] != '#' {
		return word
	}
	if escape.Text(word) != word || strings.Contains(word, "\n") {
		return dollarQuoted(word)
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// dollarQuoted spells out all but printable ASCII, in a form that bash and zsh read back.
func dollarQuoted(word string) string {
	var b strings.Builder
	for _, c := range []byte(word) {
		switch {
		case c == '\n':
			b.WriteString(`\n`)
		case c < ' ' || c > '~' || c == '\'' || c == '\\':
			fmt.Fprintf(&b, `\x%02x`, c)
		default:
			b.WriteByte(c)
		}
	}
	return "$'" + b.String() + "'"
}

// beforeQuote matches the backslashes that a Windows program would read as escapes.
var beforeQuote = regexp.MustCompile(`(\\+)("|$)`)

// quotedForWindows uses double quotes, as cmd.exe passes single quotes on to the program.
func quotedForWindows(word string) string {
	if isPlain(word, `-_./=:+\`) {
		return word
	}
	return `"` + strings.ReplaceAll(beforeQuote.ReplaceAllString(word, "$1$1$2"), `"`, `\"`) + `"`
}

// isPlain reports whether a word is not empty and has only ASCII letters, digits and the given punctuation.
func isPlain(word, punctuation string) bool {
	return word != "" && !strings.ContainsFunc(word, func(r rune) bool {
		return !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune(punctuation, r))
	})
}

// Join is some words as this system's shell must be given them.
func Join(words ...string) string {
	quoted := make([]string, len(words))
	for i, w := range words {
		quoted[i] = Word(w)
	}
	return strings.Join(quoted, " ")
}
