package kit

import (
	"time"

	"distsim/sim"
)

// DrawnTime is a span that a script draws from the seed, in steps of 100 µs. What and k,
// which counts those of one kind, are its identity.
func DrawnTime(seed uint64, what string, k int, least, most time.Duration) time.Duration {
	id := sim.Identity{Subject: sim.OfPlanner, Name: what, K: uint64(k)}
	x := time.Duration(sim.Draw(seed, id) % uint64(most-least))
	return (least + x).Truncate(100 * time.Microsecond)
}

// DrawnBelow is a number below n that the seed picks.
func DrawnBelow(seed uint64, what string, n int) int {
	return int(sim.Draw(seed, sim.Identity{Subject: sim.OfPlanner, Name: what, K: 1}) % uint64(n))
}

// DrawnWithin draws a number between −most and most.
func DrawnWithin(seed uint64, what string, k int, most int64) int64 {
	id := sim.Identity{Subject: sim.OfPlanner, Name: what, K: uint64(k)}
	return int64(sim.Draw(seed, id)%uint64(2*most+1)) - most
}

// Script draws what a script does from the seed.
type Script struct {
	Seed uint64
	What string
}

// Below is one of 0 … n−1. Which question it answers, and of what number, is its identity.
func (d Script) Below(question string, k, n int) int {
	id := sim.Identity{Subject: sim.OfPlanner, Name: d.What + " " + question, K: uint64(k)}
	return int(sim.Draw(d.Seed, id) % uint64(n))
}
