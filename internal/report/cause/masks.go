package cause

import (
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
)

// This file matches a stored name that quotes a secret, or has a gap for it, with today's name, which has its mask.

var (
	mask       = lazyregexp.New(`<[\w.-]+>`)
	maskedWord = lazyregexp.New(`[^\s,;:()=]*<[\w.-]+>[^\s,;:()=]*`)
)

// Masked hides the secrets in a stored name. It leaves its property and its masks as they are.
func Masked(name string, hide func(string) string) string {
	property, text, found := strings.Cut(name, ": ")
	if !found {
		return name
	}
	masked := property + ": "
	for _, m := range mask.FindAllString(text, -1) {
		before, after, _ := strings.Cut(text, m)
		masked, text = masked+hide(before)+m, after
	}
	return masked + hide(text)
}

// hasMoreMasks reports whether a name differs from a stored one only in that it has masks for some gaps of that.
func hasMoreMasks(name, stored string) bool {
	masks, had := mask.FindAllString(name, -1), mask.FindAllString(stored, -1)
	isNil := func(m string) bool { return m == "<nil>" } // as Go prints it, and no mask
	if len(slices.DeleteFunc(slices.Clone(masks), isNil)) <= len(slices.DeleteFunc(slices.Clone(had), isNil)) {
		return false
	}
	isLost := func(m string) bool { return !slices.Contains(masks, m) }
	plain := func(text string) []string { return words.FindAllString(maskedWord.ReplaceAllString(text, gap), -1) }
	return !slices.ContainsFunc(had, isLost) && slices.Equal(plain(name), plain(stored))
}
