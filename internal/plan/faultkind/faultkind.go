// Package faultkind sorts the kinds of faults into classes. Planners, shrinkers, checks and reports ask it about a
// kind, and neither read the kind's name nor keep lists of their own.
//
// Runs and stored outputs depend on the classes, so a kind that has been released keeps those that it has.
package faultkind

import (
	"maps"
	"slices"
)

// A Class is the kinds for which the answer to one question is yes. A|B is the kinds that are in either class.
type Class uint64

// Is reports whether a kind is in a class. An unknown kind is in none.
func Is[K ~string](kind K, c Class) bool { return table[string(kind)]&c != 0 }

// In lists the kinds of a class in alphabetical order.
func In[K ~string](c Class) []K {
	var kinds []K
	for _, kind := range slices.Sorted(maps.Keys(table)) {
		if Is(kind, c) {
			kinds = append(kinds, K(kind))
		}
	}
	return kinds
}
