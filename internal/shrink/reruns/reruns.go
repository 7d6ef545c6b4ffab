// Package reruns turns a budget of records into the least number of runs with guests that it pays for. One such run
// may cost more than a whole budget, and a search with a handful of them finds nothing.
package reruns

const (
	// Enough is how many runs a budget of at least Full pays for, however much they cost.
	Enough = 60

	// Full is that budget, in records. A smaller one pays for its share of the runs.
	Full = 20_000_000

	// ForFaults is how many records an explanation may spend on the reruns without each fault, whatever its budget.
	ForFaults = 20_000_000
)

// Dearest is how many records a run counts for at most, of a budget.
func Dearest(budget uint64) uint64 { return (max(budget, Full) + Enough - 1) / Enough }

// Work is how many records the runs of a budget really take, if each takes so many.
func Work(budget, each uint64) uint64 { return max(budget, budget/Dearest(budget)*each) }
