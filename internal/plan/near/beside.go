package near

import (
	"time"

	"distsim/faults"
	"distsim/sim"
)

// Beside is the n-th of the plans right beside one, in which the same could happen at slightly other
// instants: another seed; or a network that is not calm; or faults and operations a little earlier or
// later.
func Beside(p faults.Plan, n uint64) faults.Plan {
	e := editor{plan: p.Clone(), n: n}
	e.plan.Expect = nil
	switch n % 4 {
	case 0:
		e.plan.Seed += 1 + n/4
	case 1:
		e.plan.Seed += 1 + n/4
		e.plan.Calm = false
	default:
		e.shift()
	}
	return e.plan
}

// ShiftedAfter is the n-th of the plans that are the same as one up to an instant. Later faults and operations
// move by up to a tenth of their time, but not to that instant or before it.
func ShiftedAfter(p faults.Plan, after sim.Time, n uint64) faults.Plan {
	e := editor{plan: p.Clone(), n: n}
	e.plan.Expect = nil
	move := func(t sim.Time) sim.Time {
		if to := e.near(t); min(t, to) > after {
			return to
		}
		return t
	}
	for i := range e.plan.Faults {
		if f := &e.plan.Faults[i]; f.After.Subject == 0 {
			f.At = move(f.At)
			if lasts := e.about(f.For); f.At+sim.Time(min(f.For, lasts)) > after {
				f.For = lasts
			}
		}
	}
	if w := e.plan.Workload; w != nil {
		for i := range w.Calls {
			w.Calls[i].At = move(w.Calls[i].At)
		}
	}
	return e.plan
}

// shift moves faults and operations by up to a tenth of their time.
func (e *editor) shift() {
	for i := range e.plan.Faults {
		if f := &e.plan.Faults[i]; f.After.Subject == 0 {
			f.At = e.near(f.At)
			f.For = e.about(f.For)
		}
	}
	if e.plan.Workload == nil {
		return
	}
	for i := range e.plan.Workload.Calls {
		c := &e.plan.Workload.Calls[i]
		c.At = e.near(c.At)
	}
}

// near is an instant near another, by its distance from the start of the fault phase.
func (e *editor) near(t sim.Time) sim.Time {
	start := min(t, e.plan.Start)
	return start + sim.Time(e.about(time.Duration(t-start)))
}

// about is a length of time near another. None stays none.
func (e *editor) about(d time.Duration) time.Duration {
	const parts = 21 // −10 % to +10 %
	return d + d/100*time.Duration(e.below(parts)-parts/2)
}
