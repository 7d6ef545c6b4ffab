package checker

import (
	"slices"

	"distsim/sim/history"
)

// completed gives each answered operation that an order leaves out the first place where its answer
// is right and it changes nothing, as reads do, if that is in time. It returns nil if there is none,
// or if the order names what there is not.
func (s completeSpec[S, I, O]) completed(view []history.Op, order []int) []int {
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
	next, state := 0, s.Init()
	for k := 0; k <= len(order); k++ {
		for ; next < len(view) && view[next].Invoked <= due[k]; next++ {
			if o := &view[next]; !placed[next] && o.Outcome == history.OK {
				waiting = append(waiting, next)
			}
		}
		earliest := uint64(everything) // return of those that go on waiting
		waiting = slices.DeleteFunc(waiting, func(i int) bool {
			o := &view[i]
			after, right := s.Step(state, o.Input.(I), o.Output.(O), true)
			if right = right && o.Invoked <= earliest && s.Equal(state, after); right {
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
		out, known := o.Output.(O)
		after, ok := s.Step(state, o.Input.(I), out, known && o.Outcome == history.OK)
		if !ok {
			return nil
		}
		state = after
		whole = append(whole, order[k])
	}
	if len(waiting) > 0 {
		return nil
	}
	return whole
}
