package service

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
)

// order chooses how to compare the ids of a history.
type order func(all []issue) (less func(a, b id) bool, err error)

// usualOrder is that of [IncreasingIDs].
func usualOrder(all []issue) (func(a, b id) bool, error) {
	if len(all) == 0 {
		return id.less, nil
	}
	n := numbersIn(all[0].value)
	if n < 2 || slices.ContainsFunc(all, func(x issue) bool { return numbersIn(x.value) != n }) {
		return id.less, nil
	}
	return func(a, b id) bool {
		return slices.CompareFunc(strings.Split(a.text, "-"), strings.Split(b.text, "-"), compareDecimals) < 0
	}, nil
}

// numbersIn counts the parts of a string such as "1704067200000-10". It is 0 for any other id.
func numbersIn(x id) (n int) {
	if x.kind != textual {
		return 0
	}
	for part := range strings.SplitSeq(x.text, "-") {
		if part == "" || strings.Trim(part, "0123456789") != "" {
			return 0
		}
		n++
	}
	return n
}

func compareDecimals(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }

// orderBy is the order of a user's function.
func orderBy[ID any](compare func(a, b ID) int) order {
	return func(all []issue) (func(a, b id) bool, error) {
		typed := make(map[id]ID, len(all))
		for _, x := range all {
			var ok bool
			if typed[x.value], ok = as[ID](x.value); !ok {
				return nil, misused(x.op, "returned the id %v; want a %v, as the function that compares ids takes", x.value, reflect.TypeFor[ID]())
			}
		}
		return func(a, b id) bool { return compare(typed[a], typed[b]) < 0 }, nil
	}
}
