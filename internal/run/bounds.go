package run

import (
	"time"

	"distsim/sim"
)

// An invariant with a time bound is awaited for so many times that bound, since a replica may advance a little before
// it gets stuck. The first look comes after a small part of the bound, as most waits end within a heartbeat.
const (
	awaitedBounds  = 3
	firstLookAfter = 512 // parts of the bound
	latestLook     = 8   // likewise
)

// invariantsWait reports whether a run that has passed so far has an invariant with a time bound that is undecided.
func (t *attempt) invariantsWait() bool {
	return t.passedSoFar() && t.shortestWait(0) > 0
}

// shortestWait is the shortest bound of the invariants that are still waiting after some time; 0 if there are none.
func (t *attempt) shortestWait(waited time.Duration) (shortest time.Duration) {
	w := t.world
	w.Guard(func() {
		for _, wait := range w.Internals().State().Waits {
			if waited/awaitedBounds <= wait.Bound && wait.Look() && (shortest == 0 || wait.Bound < shortest) {
				shortest = wait.Bound
			}
		}
	})
	return shortest
}

// awaitInvariants goes on until no invariant is waiting.
func (t *attempt) awaitInvariants() {
	w := t.world
	from := w.Now()
	for {
		waited := time.Duration(w.Now() - from)
		bound := t.shortestWait(waited)
		if bound == 0 || len(w.Violations()) > 0 {
			return
		}
		step := max(min(waited/2, bound/latestLook), bound/firstLookAfter, 1)
		goesOn := false
		w.Guard(func() { goesOn = w.RunUntil(w.Now() + sim.Time(step)) })
		if !goesOn {
			return
		}
	}
}
