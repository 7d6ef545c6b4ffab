package service

import (
	"cmp"
	"fmt"

	"distsim/checker"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// UniqueIDs checks that no two ids from ops.NextID are equal. Like all checkers of ids, it needs no audit.
//
// An output is one id or a slice of ids, or an ops.Issued with those. An id is of any integer or string type, or a
// slice or an array of bytes.
func UniqueIDs(h []history.Op) ([]checker.Result, error) {
	return checkIDs(h, "", nil)
}

// IncreasingIDs is [UniqueIDs], and also checks that an id is larger than those of all operations that completed
// before its own began, and than those before it in its slice.
//
// Strings and bytes are ordered by length, and then byte by byte. That fits both decimal numbers ("9" is less than
// "10") and ids of a fixed width, such as ULIDs. If all ids are equally many decimal numbers with "-" between them, as
// in Redis streams, they are ordered number by number. For another order, use [IncreasingIDsFunc].
func IncreasingIDs(h []history.Op) ([]checker.Result, error) {
	return ofAllClients.check(h, usualOrder)
}

// IncreasingIDsPerClient is [IncreasingIDs], but orders only the ids of the same client.
func IncreasingIDsPerClient(h []history.Op) ([]checker.Result, error) {
	return ofEachClient.check(h, usualOrder)
}

// IncreasingIDsFunc is [IncreasingIDs] with an order of your own, given as for slices.SortFunc.
func IncreasingIDsFunc[ID any](compare func(a, b ID) int) func([]history.Op) ([]checker.Result, error) {
	return func(h []history.Op) ([]checker.Result, error) { return ofAllClients.check(h, orderBy(compare)) }
}

// IncreasingIDsPerClientFunc is [IncreasingIDsPerClient] with an order of your own.
func IncreasingIDsPerClientFunc[ID any](compare func(a, b ID) int) func([]history.Op) ([]checker.Result, error) {
	return func(h []history.Op) ([]checker.Result, error) { return ofEachClient.check(h, orderBy(compare)) }
}

// increase is a property that orders ids.
type increase string

const (
	ofAllClients increase = "ids-increase"
	ofEachClient increase = "ids-increase-per-client"
)

func (p increase) check(h []history.Op, choose order) ([]checker.Result, error) {
	group := func(o *history.Op) int {
		if p == ofEachClient {
			return o.ID.Client
		}
		return 0
	}
	return checkIDs(h, string(p), func(all []issue) (*finding, error) {
		less, err := choose(all)
		if err != nil {
			return nil, err
		}
		return decrease(all, group, less), nil
	})
}

// checkIDs checks that ids are unique, and another property if there is a search for its violation.
func checkIDs(h []history.Op, property string, search func([]issue) (*finding, error)) ([]checker.Result, error) {
	all, err := issuesOf(h)
	if err != nil {
		return nil, err
	}
	idle := unused[ops.NextID](h)
	if ok := byReturn[ops.NextID](h); len(ok) > 0 && len(all) == 0 {
		idle = undecided("nothing to check, because %s and all other operations returned no id", named(ok[0]))
	}
	results := []checker.Result{result("unique-ids", len(all), cmp.Or(idle, duplicate(all)))}
	if search == nil {
		return results, nil
	}
	found, err := search(all)
	if err != nil {
		return nil, err
	}
	return append(results, result(property, len(all), cmp.Or(idle, found))), nil
}

func duplicate(all []issue) *finding {
	first := make(map[id]*history.Op, len(all))
	for _, x := range all {
		switch other := first[x.value]; other {
		case nil:
			first[x.value] = x.op
		case x.op:
			return violated("repeated id", fmt.Sprintf("id %v is issued twice; %s got it twice", x.value, named(x.op)), x.op)
		default:
			return violated("repeated id", fmt.Sprintf("id %v is issued twice; %s got it, and so did %s", x.value, named(other), named(x.op)), x.op, other)
		}
	}
	return vacuousUnless(len(all) > 1)
}

// decrease finds an id that is not larger than one before it in its group.
func decrease(all []issue, group func(*history.Op) int, less func(a, b id) bool) *finding {
	ids, compared := newTimeline[int](less), false
	for i, x := range all {
		before, ok := ids.add(group(x.op), x.seen)
		if i > 0 && all[i-1].op == x.op { // the first of the batch was compared with other operations
			before, ok = all[i-1].seen, true
		}
		if ok && !less(before.value, x.value) {
			return violated("id out of order", fmt.Sprintf("id %v is not larger than an earlier one; it follows id %v: %s", x.value, before.value, precedes(before.op, x.op)), x.op, before.op)
		}
		compared = compared || ok
	}
	return vacuousUnless(compared)
}

// precedes says why a value of one operation comes before a value of another, or of the same.
func precedes(first, second *history.Op) string {
	if first == second {
		return named(first) + " got them in that order"
	}
	return fmt.Sprintf("%s began after %s had completed", named(second), named(first))
}
