package faults

import (
	"time"

	"distsim/sim"
)

// Excerpt is some of the scenes that a seed generates, to be played in another run. Scenes last a number
// of steps and aim at roles, so they often keep their effect where faults at fixed times lose it.
// Shrinking relies on that.
type Excerpt struct {
	Seed   uint64 // whose style and scenes these are
	Scenes []int  // their numbers, from 1, in the order to play them; no faults follow the last
}

// Generate is like the function [Generate], with the excerpt's scenes in place of those of the world's seed.
func (x *Excerpt) Generate(m Model, w *sim.World, chaos time.Duration) (*Installed, error) {
	return generate(m, w, chaos, x)
}

// Scenes lists when the scenes of the run began; nil if it has none.
func (in *Installed) Scenes() []sim.Time {
	if in.scenes == nil {
		return nil
	}
	return in.scenes.begun
}
