package shrink

import (
	"slices"

	"distsim/faults"
	"distsim/sim"
)

// remove drops elements while the rest still fails: chunks of half the list,
// then of a quarter, and so on (after Zeller and Hildebrandt, Simplifying and
// Isolating Failure-Inducing Input, 2002), and at last single ones until none
// can go.
func remove[T any](list []T, fails func([]T) bool) []T {
	if len(list) > 1 && fails([]T{}) {
		return []T{}
	}
	for size := len(list) / 2; size > 1; size /= 2 {
		list, _ = sweep(list, size, fails)
	}
	for again := true; again; {
		list, again = sweep(list, 1, fails)
	}
	return list
}

// sweep tries to drop every chunk of a size, the last ones first: what comes
// after the failure is dropped soonest.
func sweep[T any](list []T, size int, fails func([]T) bool) (rest []T, dropped bool) {
	for to := len(list); to > 0; {
		from := max(0, to-size)
		// never nil, which concatenating nothing would be: to a plan that is "drawn"
		if without := append(append([]T{}, list[:from]...), list[to:]...); fails(without) {
			list, dropped = without, true
		}
		to = from
	}
	return list, dropped
}

// only is the faults that satisfy a condition, in a new list that is never nil.
func only(all []faults.Entry, keep func(faults.Entry) bool) []faults.Entry {
	return slices.DeleteFunc(append([]faults.Entry{}, all...), func(e faults.Entry) bool { return !keep(e) })
}

// servers lists those that some faults name.
func servers(all []faults.Entry) (ids []sim.NodeID) {
	for _, e := range all {
		faults.Rename(e.Fault, func(id sim.NodeID) sim.NodeID {
			if id.IsServer() && !slices.Contains(ids, id) {
				ids = append(ids, id)
			}
			return id
		})
	}
	slices.Sort(ids)
	return ids
}
