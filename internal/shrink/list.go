package shrink

import (
	"slices"

	"distsim/faults"
	"distsim/sim"
)

// only is the faults that satisfy a condition, in a new list that is never nil.
func only(all []faults.Entry, keep func(faults.Entry) bool) []faults.Entry {
	return slices.DeleteFunc(append([]faults.Entry{}, all...), func(e faults.Entry) bool { return !keep(e) })
}

// named lists the nodes that a fault names.
func named(f faults.Fault) (ids []sim.NodeID) {
	faults.Rename(f, func(id sim.NodeID) sim.NodeID {
		ids = append(ids, id)
		return id
	})
	slices.Sort(ids)
	return slices.Compact(ids)
}

// servers lists those that some faults name.
func servers(all []faults.Entry) (ids []sim.NodeID) {
	for _, e := range all {
		ids = append(ids, slices.DeleteFunc(named(e.Fault), func(id sim.NodeID) bool { return !id.IsServer() })...)
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}
