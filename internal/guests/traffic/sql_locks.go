package traffic

import (
	"slices"
	"strconv"
	"strings"

	"distsim/internal/lazyregexp"
)

// A lockCall is a call of a function for advisory locks, whose result is a column of its statement.
type lockCall struct {
	column                int
	arguments             []string // tokens
	unlocks, shared, xact bool
}

var lockFunction = lazyregexp.New(`^pg_(?:(?:try_)?advisory_(xact_)?lock|advisory_(unlock))(_shared)?$`)

// lockCalls finds those of a SELECT without a table. In any other, the result does not prove what was granted.
func lockCalls(list phrase) (calls []lockCall) {
	if !list.skip("select") {
		return nil
	}
	inFrom := list.skip("*", "from")
	for _, clause := range [...]string{"from", "where", "having", "union", "intersect", "except", "limit", "offset", "fetch"} {
		if _, _, found := list.cut(clause); found {
			return nil
		}
	}
	for column := 0; len(list) > 0 && column < maxColumns; column++ {
		item, rest, more := list.cut(",")
		if more && inFrom {
			return nil
		}
		if call, ok := lockCallOf(item); ok {
			call.column = column
			calls = append(calls, call)
		}
		list = rest
	}
	return calls
}

// lockCallOf reads an item of a select list that is nothing but a call, with or without an alias.
func lockCallOf(item phrase) (call lockCall, ok bool) {
	item.skip("pg_catalog", ".")
	name := lockFunction.FindStringSubmatch(item.name())
	if name == nil || !item.skip(item[0].text, "(") {
		return call, false
	}
	arguments, alias, closed := item.cut(")")
	alias.skip("as")
	call = lockCall{arguments: withoutCasts(arguments), xact: name[1] != "", unlocks: name[2] != "", shared: name[3] != ""}
	return call, closed && len(alias) <= 1 && len(arguments) <= maxColumns
}

// withoutCasts leaves out those that do not change a key.
func withoutCasts(p phrase) (texts []string) {
	harmless := func(name string) bool { return p.skip("::", name) }
	for len(p) > 0 {
		if !slices.ContainsFunc([]string{"bigint", "int8", "integer", "int", "int4", "text", "varchar"}, harmless) {
			texts = append(texts, strings.Clone(cut(p[0].text, maxValue)))
			p = p[1:]
		}
	}
	return texts
}

var (
	quotedNumber = lazyregexp.New(`^['"](-?\d+)['"]$`)
	numericKey   = lazyregexp.New(`^-?\d+(, -?\d+)?$`)
)

// key writes the arguments with the values of the parameters, so that a lock reads the same however it is passed.
func (c lockCall) key(values []string) string {
	key, afterWord := "", false
	for _, text := range c.arguments {
		isWord := !endsWord(rune(text[0]))
		if isWord && afterWord || strings.HasSuffix(key, ",") {
			key += " "
		}
		key += quotedNumber.ReplaceAllString(withValue(text, values), "$1")
		afterWord = isWord
	}
	return printable(key)
}

// withValue replaces a token such as $1.
func withValue(text string, values []string) string {
	n, err := strconv.Atoi(text[1:])
	if text[0] != '$' || err != nil || n < 1 || n > len(values) {
		return text
	}
	if inner, ok := strings.CutPrefix(values[n-1], `"`); ok {
		return "'" + strings.TrimSuffix(inner, `"`) + "'"
	}
	return values[n-1]
}
