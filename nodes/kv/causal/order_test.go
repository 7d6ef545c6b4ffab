package causal

import (
	"slices"

	"distsim/sim"
	"distsim/sim/history"
)

// resolvedOrder is the order by which replicas resolve concurrent writes, of all writes that any of them has
// applied. It extends causality: a write comes after those that its client had seen.
func resolvedOrder(w *sim.World) []history.ID {
	var all []Stamp
	for _, id := range w.Servers() {
		if s, ok := w.Node(id).(*Server); ok {
			for _, origin := range w.Servers() {
				for _, u := range s.updates[origin] {
					all = append(all, u.Stamp)
				}
			}
		}
	}
	slices.SortFunc(all, Stamp.compare)
	var order []history.ID
	for _, stamp := range slices.Compact(all) {
		order = append(order, stamp.ID)
	}
	return order
}
