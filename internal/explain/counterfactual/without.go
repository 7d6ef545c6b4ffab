package counterfactual

import (
	"slices"

	"distsim/internal/shrink/reruns"
)

// without runs the plan again without each of some facts. Those that do not matter one by one may do so
// together.
func (e *explainer) without(some func(*fact) bool) {
	var spare []string
	for i := range e.facts {
		f := &e.facts[i]
		if f.drop == nil || !some(f) || e.overFor(f) {
			continue
		}
		p := e.plan.Clone()
		f.drop(&p)
		e.thorough, e.violated = f.Fault && e.result.Evidence().Causes, ""
		seen, fails := e.fails(p)
		e.thorough = false
		switch {
		case seen.Open:
		case !fails && e.violated != "":
			f.Without, f.Instead = Needed, e.violated
		case !fails:
			f.Without = Needed
		case seen.At > e.seen.At:
			f.Without = Later
		default:
			f.Without = Irrelevant
		}
		if f.Without != Needed && f.like != "" && !slices.Contains(spare, f.like) {
			spare = append(spare, f.like)
		}
	}
	for _, like := range spare {
		e.together(like)
	}
}

// overFor is over, but with guests the reruns without each fault may overdraw the budget.
func (e *explainer) overFor(f *fact) bool {
	if f.Fault && e.result.Cost().Costly {
		return e.interrupted() || e.spent > 0 && e.spent+e.result.Work() > max(e.o.Budget, reruns.ForFaults)
	}
	return e.over()
}

// together runs the plan without all facts of a sort.
func (e *explainer) together(like string) {
	p, n := e.plan.Clone(), 0
	for i := range e.facts {
		if f := &e.facts[i]; f.like == like && (!f.planned || f.Without != Needed) {
			f.drop(&p)
			n++
		}
	}
	if n < 2 || e.over() {
		return
	}
	if seen, fails := e.fails(p); fails || seen.Open {
		return
	}
	for i := range e.facts {
		if f := &e.facts[i]; f.like == like && f.Without != Needed {
			f.Without, f.Alike = Several, n
		}
	}
}
