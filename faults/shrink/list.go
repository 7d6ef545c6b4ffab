package shrink

import (
	"slices"

	"distsim/faults"
	"distsim/internal/planning/ddmin"
	"distsim/sim"
)

// remove drops elements while the rest still fails, the last ones first: what comes after the failure is dropped soonest.
func remove[T any](list []T, fails func([]T) bool) []T {
	list, _ = ddmin.Least(list, ddmin.LastToFirst, func() bool { return false }, fails)
	return list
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
