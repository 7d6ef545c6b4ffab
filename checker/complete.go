package checker

import (
	"slices"

	"distsim/sim/history"
)

// completed gives each answered operation that an order leaves out the first place where its answer
// is right and it changes nothing, as reads do, if that is in time. It returns nil if there is none,
// or if the order names what there is not.
func (s completeSpec) completed(view []history.Op, order []int) []int {
	placed := make([]bool, len(view))
	for _, i := range order {
		if i < 0 || i >= len(view) || placed[i] {
			return nil
		}
		placed[i] = true
	}
	// An operation can come only before those that returned before it began: due is the earliest
	// return from each place on.
	due := make([]uint64, len(order)+1)
	due[len(order)] = everything
	for k := len(order) - 1; k >= 0; k-- {
		due[k] = due[k+1]
		if o := &view[order[k]]; o.Outcome == history.OK {
			due[k] = min(due[k], o.Returned)
		}
	}
	whole := make([]int, 0, len(view))
	var waiting []int // those that may be placed from here on, by invocation
	const state, after = 0, 1
	next, slots := 0, s.start(2)
	for k := 0; k <= len(order); k++ {
		for ; next < len(view) && view[next].Invoked <= due[k]; next++ {
			if o := &view[next]; !placed[next] && o.Outcome == history.OK {
				waiting = append(waiting, next)
			}
		}
		earliest := uint64(everything) // return of those that go on waiting
		waiting = slices.DeleteFunc(waiting, func(i int) bool {
			o := &view[i]
			right := slots.step(after, state, o.Input, o.Output, true)
			right = right && o.Invoked <= earliest && slots.equal(state, after)
			if right {
				whole = append(whole, i)
			} else {
				earliest = min(earliest, o.Returned)
			}
			return right
		})
		if k == len(order) {
			break
		}
		o := &view[order[k]]
		if o.Invoked > earliest { // one that waits was over by then: it never gets a place
			return nil
		}
		if !slots.step(state, state, o.Input, o.Output, o.Outcome == history.OK) {
			return nil
		}
		whole = append(whole, order[k])
	}
	if len(waiting) > 0 {
		return nil
	}
	return whole
}
