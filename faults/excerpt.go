package faults

import (
	"time"

	"distsim/sim"
)

// Excerpt selects some of the scenes that a seed generates, to play them in another run. A scene is a short situation,
// such as "the leader is cut off". It lasts for a number of server steps, and selects its nodes by their roles. It
// therefore often keeps its effect in a shorter run, where a fault at a fixed time would not. Shrinking with guests relies on that.
type Excerpt struct {
	Seed   uint64 // the seed that generates the scenes
	Scenes []int  // their numbers, from 1, in the order to play them; no faults follow the last
}

// Generate is like the function [Generate], with the excerpt's scenes in place of those of the world's seed.
func (x *Excerpt) Generate(m Model, w *sim.World, chaos time.Duration) (*Installed, error) {
	return generate(m, w, chaos, x)
}

// Scenes returns the time at which each scene of the run began, or nil if the run has no scenes.
func (in *Installed) Scenes() []sim.Time {
	if in.scenes == nil {
		return nil
	}
	return in.scenes.begun
}
