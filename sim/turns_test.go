package sim

import (
	"testing"
	"time"

	"distsim/internal/dev/bench"
)

// lane is one of the loops that a benchmark compares. turn does the i-th piece of
// work, from 0, and says how many events it handled.
type lane struct {
	name string
	turn func(i int) (events int)
}

// inTurns compares lanes with the last one, by CPU time.
func inTurns(b *testing.B, lanes ...lane) { inTurnsBy(b, cpuTime, lanes...) }

// inTurnsBy is inTurns by another clock.
func inTurnsBy(b *testing.B, clock func() int64, lanes ...lane) {
	var all []bench.Lane
	for _, l := range lanes {
		all = append(all, bench.Lane{Name: l.name, Turn: l.turn})
	}
	bench.InTurnsBy(b, clock, all...)
}

var cpuTime, wallTime = bench.CPUTime, bench.WallTime

const turnLength = Time(100 * time.Millisecond) // short: noise hits all lanes alike

// worldLane runs a world of echoes a turn further.
func worldLane(name string, w *World, tally *w1) lane {
	return lane{name, func(i int) int {
		before := tally.events()
		w.RunUntil(Time(i+1) * turnLength)
		return tally.events() - before
	}}
}

// bareLane is W1's limit: see bareW1.
func bareLane() lane {
	w := newBareW1(1)
	return lane{"bare", func(i int) int {
		before := w.w1.events()
		w.run(Time(i+1) * turnLength)
		return w.w1.events() - before
	}}
}

// frozenLane is the reference: the bare loop on a queue that never changes.
func frozenLane() lane { return lane{"frozen", bench.Frozen(time.Duration(turnLength)).Turn} }

// The reference does the same work as the bare loop, whose counts are those of W1.
func TestFrozenLaneIsW1(t *testing.T) {
	frozen, bare := frozenLane(), bareLane()
	for i := range 50 {
		equal(t, "events of a turn", frozen.turn(i), bare.turn(i))
	}
}
