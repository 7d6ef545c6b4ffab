package planfile

import (
	"fmt"
	"strings"
	"unicode"
)

// isSpace reports whether a character looks like a space within a line: word processors and web
// pages have no-break spaces, and others.
func isSpace(r rune) bool { return r == '\t' || unicode.Is(unicode.Zs, r) }

// bare is a value as people mean it where letter case and spaces make no difference: 800 ms is
// 800ms, and N2 is n2. A space between digits stays, because its meaning is unclear.
func bare(s string) string {
	var out strings.Builder
	last, spaced := 'a', false
	for _, r := range strings.TrimFunc(s, isBlank) {
		if isBlank(r) {
			spaced = spaced || isSpace(r)
			continue
		}
		if spaced && unicode.IsDigit(last) && unicode.IsDigit(r) {
			out.WriteByte(' ')
		}
		out.WriteRune(unicode.ToLower(r))
		last, spaced = r, false
	}
	return out.String()
}

// isBlank reports whether a character cannot be seen.
func isBlank(r rune) bool { return isSpace(r) || unicode.Is(unicode.Cf, r) }

// sameKey reports whether a key is the one called name, whatever its case.
func sameKey(key, name string) bool {
	return key == name || strings.EqualFold(strings.TrimFunc(key, isBlank), name)
}

// odd names the first character of a text that looks like one that plans are made of, and is
// another; "" if there is none.
func odd(text string) string {
	for _, r := range text {
		switch {
		case r < 0x80:
		case strings.ContainsRune("“”„‟«»", r):
			return fmt.Sprintf(`%c is a typographic quote; type " instead`, r)
		case strings.ContainsRune("‘’‚‛´", r):
			return fmt.Sprintf(`%c is a typographic quote; type ' instead`, r)
		case unicode.Is(unicode.Pd, r), r == '−':
			return fmt.Sprintf("%c is a dash; type a hyphen (-) instead", r)
		case r == '…':
			return "… is one character; type two dots instead"
		case r >= '！' && r <= '～':
			return fmt.Sprintf("%c is a full-width character; type %c instead", r, r-'！'+'!')
		case r == '\u00a0':
			return "there is a no-break space; replace it with an ordinary space"
		case isBlank(r):
			return fmt.Sprintf("there is an invisible character (%U); remove it", r)
		case unicode.In(r, unicode.Cyrillic, unicode.Greek) && r != 'μ':
			return fmt.Sprintf("%c is not a Latin letter (%U)", r, r)
		}
	}
	return ""
}
