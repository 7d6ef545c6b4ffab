package sim

import (
	"slices"
	"time"

	"distsim/internal/kernel/startup"
)

// CheckedWhen returns inv with a condition that says when a run really exercises it. The invariant is checked as
// before. But a test's summary lists it as checked only if the condition was true after some event of some run, and
// otherwise under "not tested". The condition is called after every event until it returns true.
func CheckedWhen(inv Invariant, condition func(w *World, node NodeID) bool) Invariant {
	return &conditional{Invariant: inv, condition: condition}
}

type conditional struct {
	Invariant
	condition func(*World, NodeID) bool
	every     Time // between two calls of the condition, at least
}

// observer evaluates the condition in one world.
func (c *conditional) observer() Invariant {
	var idle idleness
	var next Time
	return Observe(func(w *World, id NodeID) {
		idle.begin(w, c.Name())
		if idle.ended || w.now < next {
			return
		}
		next = w.now + c.every
		if c.condition(w, id) {
			idle.end(w, c.Name())
		}
	})
}

// withConditions splits each result of CheckedWhen into its invariant and an observer, since the kernel goes by the
// type of an invariant.
func withConditions(all []Invariant) []Invariant {
	for i := 0; i < len(all); i++ {
		if c, ok := all[i].(*conditional); ok {
			all = slices.Concat(all[:i], []Invariant{c.Invariant}, all[i+1:], []Invariant{c.observer()})
			i-- // it may have another condition
		}
	}
	return all
}

// idleness tells the runner whether an invariant has had anything to judge. If not, a test calls it not tested.
type idleness struct{ begun, ended bool }

// begin precedes each check.
func (i *idleness) begin(w *World, name string) {
	if !i.begun {
		i.begun = true
		w.startup.Idle = append(w.startup.Idle, name)
	}
}

// end follows a check that could have failed.
func (i *idleness) end(w *World, name string) {
	if i.ended {
		return
	}
	i.begin(w, name)
	i.ended = true
	if at := slices.Index(w.startup.Idle, name); at >= 0 {
		w.startup.Idle = slices.Delete(w.startup.Idle, at, at+1)
	}
}

// settle follows a look of an invariant with a time bound. A run that ends while the invariant waits has not decided it.
func (i *idleness) settle(w *World, name string, waits bool) {
	if !waits {
		i.end(w, name)
	} else if i.ended {
		*i = idleness{}
		i.begin(w, name)
	}
}

// awaitAtEnd has the runner go on at the end of a run, for as long as a look says that an invariant is waiting.
func (w *World) awaitAtEnd(bound Time, look func() (waits bool)) {
	w.startup.Waits = append(w.startup.Waits, startup.Wait{Bound: time.Duration(bound), Look: look})
}

// violateIf enters the violation of an invariant, unless it is nil.
func (w *World) violateIf(property string, v *Violation) {
	if v != nil {
		v.Property = property
		w.violate(*v)
	}
}
