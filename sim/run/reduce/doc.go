// Package reduce turns a failing run into a small one that fails in the same way.
//
//	small, err := reduce.Reduce(subject, result, property, reduce.Options{})
//	// small.Plan: few faults and operations, and few records until the property is violated
//
// The search is that of package shrink; this package runs its candidates. What holds: the small plan
// violates the property as it stands, with no option set; it lies inside the fault model if the first
// one did, and within the first run's Bounds; if the property had to hold in the first run, it has to
// with the small plan's parameters; and the same run gives the same plan, unless the search was stopped.
package reduce
