package run

import (
	"slices"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/sim"
)

// awaitStops follows the healing of all faults. It runs until the services that are still in their grace periods
// have started again, and reports whether the run goes on.
func (t *attempt) awaitStops() bool {
	w, world := t.world, t.world.Internals()
	stopping := func() bool {
		return slices.ContainsFunc(world.Guests(), func(m *guests.Machine) bool { return m.Overstays })
	}
	return !stopping() || w.RunWhile(w.Now()+sim.Time(faults.MaxDuration), stopping)
}
