package recorded

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/lazyregexp"
)

// Value is a value of a recorded history in canonical EDN, so that == compares type and content:
// 4, "4" and :4 differ, and the entries of maps and sets are sorted.
type Value string

const (
	absent Value = "" // the field is not there
	null   Value = "nil"
)

// canonical spells a parsed value.
func canonical(f form) Value {
	switch f := f.(type) {
	case nil:
		return null
	case Value:
		return f
	case int64:
		return Value(strconv.FormatInt(f, 10))
	case string:
		return Value(strconv.Quote(f))
	case keyword:
		return Value(":" + f)
	case list:
		return Value("[" + strings.Join(spelled(f), " ") + "]")
	case set:
		return Value("#{" + strings.Join(slices.Compact(sorted(spelled(f))), " ") + "}")
	case dict:
		words, entries := spelled(f), make([]string, len(f)/2)
		for i := range entries {
			entries[i] = words[2*i] + " " + words[2*i+1]
		}
		return Value("{" + strings.Join(sorted(entries), ", ") + "}")
	}
	return Value(fmt.Sprint(f))
}

func spelled(items []form) []string {
	words := make([]string, len(items))
	for i := range items {
		words[i] = string(canonical(items[i]))
	}
	return words
}

// sorted puts shorter first words first, so that 9 precedes 10.
func sorted(words []string) []string {
	first := func(s string) int { word, _, _ := strings.Cut(s, " "); return len(word) }
	slices.SortFunc(words, func(a, b string) int { return cmp.Or(first(a)-first(b), strings.Compare(a, b)) })
	return words
}

var decimal = lazyregexp.New(`^([+-]?)(\d+)\.?(\d*)(?:[eE]([+-]?\d{1,9}))?$`)

// normalDecimal gives equal decimal numbers one spelling, without rounding: 1.50e1 is 15.
func normalDecimal(text string) (string, bool) {
	m := decimal.FindStringSubmatch(text)
	if m == nil {
		return text, false
	}
	sign, significant := strings.TrimPrefix(m[1], "+"), strings.TrimLeft(m[2]+m[3], "0")
	digits := strings.TrimRight(significant, "0")
	exponent, _ := strconv.Atoi(m[4])
	exponent += len(significant) - len(digits) - len(m[3])
	const mostZeros = 40
	switch point := len(digits) + exponent; {
	case digits == "":
		return "0", true
	case exponent > mostZeros || point < -mostZeros:
		return sign + digits + "e" + strconv.Itoa(exponent), true
	case exponent >= 0:
		return sign + digits + strings.Repeat("0", exponent), true
	case point > 0:
		return sign + digits[:point] + "." + digits[point:], true
	default:
		return sign + "0." + strings.Repeat("0", -point) + digits, true
	}
}

// The kinds of values, as messages name them.
const (
	kindNil     = "nil"
	kindString  = "string"
	kindKeyword = "keyword"
	kindInteger = "integer"
	kindNumber  = "number"
	kindList    = "list"
	kindSet     = "set"
	kindMap     = "map"
)

func (v Value) kind() string {
	switch digits := strings.TrimPrefix(string(v), "-"); {
	case v.isNil():
		return kindNil
	case v == "true" || v == "false":
		return "boolean"
	case v[0] == '"':
		return kindString
	case v[0] == ':':
		return kindKeyword
	case v[0] == '[':
		return kindList
	case v[0] == '{':
		return kindMap
	case strings.HasPrefix(digits, "#{"):
		return kindSet
	case digits == "" || digits[0] < '0' || digits[0] > '9':
		return "symbol"
	case strings.Trim(digits, "0123456789") == "":
		return kindInteger
	}
	return kindNumber
}

func (v Value) isNil() bool { return v == absent || v == null }

func (v Value) orNil() Value { return cmp.Or(v, null) }

// text is a string without its quotes, a keyword without its colon, and any other value as it is.
func (v Value) text() string {
	if v != absent && v[0] == '"' {
		if s, err := strconv.Unquote(string(v)); err == nil {
			return s
		}
	}
	return strings.TrimPrefix(string(v), ":")
}

// each goes through the elements of a list or a set, or the keys and values of a map in turn.
func (v Value) each(yield func(Value) bool) {
	v = Value(strings.TrimPrefix(string(v), "#"))
	if len(v) < 2 || v[0] != '[' && v[0] != '{' {
		return
	}
	for rest := v[1 : len(v)-1]; rest != ""; {
		n := itemLength(rest)
		item := rest[:n]
		if rest = rest[min(n+1, len(rest)):]; rest != "" && item[n-1] == ',' {
			item = item[:n-1]
		}
		if !yield(item) {
			return
		}
	}
}

// structural are the bytes that can end an item, or change its nesting.
var structural = [256]bool{' ': true, '"': true, '\\': true, '[': true, ']': true, '{': true, '}': true}

// itemLength is the length of the first of some values: up to a space, a bracket that closes them, or the end.
func itemLength(items Value) int {
	var n nesting
	for i := 0; i < len(items); i++ {
		switch c := items[i]; {
		case !structural[c]:
		case c == '\\':
			i++
		case (c == ' ' || c == ']') && n.depth == 0 && !n.quoted && i > 0:
			return i
		case c != ' ':
			n.step(c)
		}
	}
	return len(items)
}

// items collects what each goes through.
func (v Value) items() []Value { return slices.Collect(v.each) }

// first is the first element of a list, or absent.
func (v Value) first() Value {
	if v.kind() == kindList {
		for item := range v.each {
			return item
		}
	}
	return absent
}

// unpack fills parts with the elements of a list, and reports whether it has exactly that many.
func (v Value) unpack(parts []Value) bool {
	if v == absent || v[0] != '[' {
		return false
	}
	n := 0
	for item := range v.each {
		if n == len(parts) {
			return false
		}
		parts[n] = item
		n++
	}
	return n == len(parts)
}

// pair takes [a b] apart.
func (v Value) pair() (a, b Value, ok bool) {
	var parts [2]Value
	if !v.unpack(parts[:]) {
		return absent, absent, false
	}
	return parts[0], parts[1], true
}

// nesting follows the brackets and strings of JSON or canonical EDN, byte by byte.
type nesting struct {
	depth           int
	quoted, escaped bool
}

func (n *nesting) step(c byte) {
	switch {
	case n.escaped:
		n.escaped = false
	case c == '\\':
		n.escaped = true
	case c == '"':
		n.quoted = !n.quoted
	case n.quoted:
	case c == '[' || c == '{':
		n.depth++
	case c == ']' || c == '}':
		n.depth--
	}
}
