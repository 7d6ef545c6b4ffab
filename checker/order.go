package checker

import "distsim/sim/history"

// settle asks the specification for an order of the operations, then the protocol, and checks
// it. The verdict is Unknown if there is no answer to rely on. Checking takes a step for each
// operation, which only a budget smaller than the default can forbid: this never takes long.
func (s completeSpec) settle(view []history.Op, budget Budget) finding {
	if budget > 0 && budget < DefaultBudget && int(budget) < len(view) {
		return finding{}
	}
	if s.Order != nil {
		verdict, order := s.Order(view)
		if verdict == Violated || verdict == Holds && (s.legal(view, order) || s.nearlyLegal(view, order)) {
			return finding{verdict: verdict, steps: int64(len(order)), settled: true}
		}
	}
	if s.Propose != nil {
		if order := s.Propose(view); s.nearlyLegal(view, order) {
			return finding{verdict: Holds, steps: int64(len(order))}
		}
	}
	return finding{}
}

// nearlyLegal reports whether an order is legal once the operations that it leaves out have a place.
func (s completeSpec) nearlyLegal(view []history.Op, order []int) bool {
	order = s.completed(view, order)
	return order != nil && s.legal(view, order)
}

// legal reports whether an order explains every answer: it has each answered operation once and
// no other twice, none comes after one that began when it was over, and the specification
// takes them one after the other.
func (s completeSpec) legal(view []history.Op, order []int) bool {
	placed, answers := make([]bool, len(view)), 0
	latest := uint64(0) // invocation so far
	state := s.start(1)
	for _, i := range order {
		if i < 0 || i >= len(view) || placed[i] {
			return false
		}
		placed[i] = true
		o := &view[i]
		if o.Outcome == history.Failed {
			return false
		}
		known := o.Outcome == history.OK
		if known {
			answers++
			if o.Returned < latest {
				return false
			}
		}
		latest = max(latest, o.Invoked)
		if !state.step(0, 0, o.Input, o.Output, known) {
			return false
		}
	}
	for i := range view {
		if view[i].Outcome == history.OK {
			answers--
		}
	}
	return answers == 0
}
