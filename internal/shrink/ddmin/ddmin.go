// Package ddmin removes from a list what a failure does not need, by delta debugging
// (after Zeller and Hildebrandt, Simplifying and Isolating Failure-Inducing Input, 2002).
package ddmin

import "slices"

// A List is shortened in place.
type List struct {
	Len    func() int
	Remove func(from, to int) bool // removes a range if the rest still fails, and reports whether it did
	Over   func() bool             // ends the search
}

// Halve tries to remove all elements, then halves, and so on down to single ones, the last ones first.
// It reports whether a single one could go.
func (l List) Halve() (gained bool) {
	for size := l.Len(); size > 0; size /= 2 {
		gained = l.sweep(size)
	}
	return gained
}

func (l List) sweep(size int) (gained bool) {
	for to := l.Len(); to > 0 && !l.Over(); {
		from := max(0, to-size)
		gained = l.Remove(from, to) || gained
		to = min(from, l.Len())
	}
	return gained
}

// Least halves a slice from its start, and repeats single removals until none succeeds. complete is false if over has ended that.
// The slices that fails gets are never nil.
func Least[T any](list []T, over func() bool, fails func(rest []T) bool) (_ []T, complete bool) {
	complete = true
	l := List{Len: func() int { return len(list) }}
	l.Over = func() bool {
		complete = complete && !over()
		return !complete
	}
	l.Remove = func(from, to int) bool {
		from, to = len(list)-to, len(list)-from
		rest := slices.Delete(slices.Clone(list), from, to)
		if !fails(rest) {
			return false
		}
		list = rest
		return true
	}
	for again := l.Halve(); again; {
		again = l.sweep(1)
	}
	return list, complete
}
