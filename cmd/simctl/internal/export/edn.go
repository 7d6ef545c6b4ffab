package export

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// edn is a value of EDN: nil, bool, int64, string, keyword, vector or table.
type edn any

type (
	keyword string // without its colon
	vector  []edn
	table   []entry
	entry   struct{ key, value edn }
)

// spell writes a value.
func spell(v edn) string {
	switch v := v.(type) {
	case nil:
		return "nil"
	case bool:
		return strconv.FormatBool(v)
	case int64:
		return strconv.FormatInt(v, 10)
	case keyword:
		return ":" + string(v)
	case vector:
		words := make([]string, len(v))
		for i := range v {
			words[i] = spell(v[i])
		}
		return "[" + strings.Join(words, " ") + "]"
	case table:
		words := make([]string, len(v))
		for i := range v {
			words[i] = spell(v[i].key) + " " + spell(v[i].value)
		}
		return "{" + strings.Join(words, ", ") + "}"
	default:
		return quote(fmt.Sprint(v))
	}
}

// quote writes a text. Bytes that are not UTF-8 are spelled \xff.
func quote(s string) string {
	var b strings.Builder
	b.WriteByte('"')
	for i := 0; i < len(s); {
		r, size := utf8.DecodeRuneInString(s[i:])
		switch {
		case r == utf8.RuneError && size == 1:
			fmt.Fprintf(&b, `\\x%02x`, s[i])
		case r == '"' || r == '\\':
			b.WriteByte('\\')
			b.WriteRune(r)
		case r < 0x10000 && (unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) || r == '\u2028' || r == '\u2029'):
			fmt.Fprintf(&b, `\u%04x`, r)
		default:
			b.WriteRune(r)
		}
		i += size
	}
	b.WriteByte('"')
	return b.String()
}

// word makes a keyword of any text.
func word(s string) keyword {
	plain := strings.Map(func(r rune) rune {
		if r < utf8.RuneSelf && (unicode.IsLetter(r) || unicode.IsDigit(r) || r == '_') {
			return r
		}
		return '-'
	}, s)
	return keyword(strings.Trim(plain, "-"))
}
