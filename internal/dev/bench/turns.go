// Package bench measures speed as ratios, which hold on a busy machine where times do not: loops
// take short turns in one process, and the last one is the reference.
//
// Call [InTurns] in a benchmark, with a [Lane] for each loop.
package bench

import (
	"slices"
	"testing"
	"time"
)

// Lane is one of the loops that a benchmark compares. Turn does the i-th piece of work, from 0, and
// says how many events it handled.
type Lane struct {
	Name string
	Turn func(i int) (events int)
}

// InTurns reports the median ns/event:NAME of each lane, and ratio:NAME over the last lane. It counts
// the CPU time of the process, the collector included: a lane that allocates needs turns long enough
// for several collections.
func InTurns(b *testing.B, lanes ...Lane) {
	b.Helper()
	InTurnsBy(b, CPUTime, lanes...)
}

// InTurnsBy is InTurns by another clock, in nanoseconds.
func InTurnsBy(b *testing.B, clock func() int64, lanes ...Lane) {
	b.Helper()
	per := make([][]float64, len(lanes))
	for _, l := range lanes { // steady state first
		l.Turn(0)
	}
	b.ReportAllocs()
	for i := 1; b.Loop(); i++ {
		for j, l := range lanes {
			start := clock()
			events := l.Turn(i)
			per[j] = append(per[j], float64(clock()-start)/float64(events))
		}
	}
	reference := Median(per[len(lanes)-1])
	for j, l := range lanes {
		m := Median(per[j])
		b.ReportMetric(m, "ns/event:"+l.Name)
		if j < len(lanes)-1 {
			b.ReportMetric(m/reference, "ratio:"+l.Name)
		}
	}
}

// WallTime is the clock for lanes that use several processors.
func WallTime() int64 { return time.Now().UnixNano() }

// Median sorts some numbers and picks the middle one.
func Median(xs []float64) float64 {
	slices.Sort(xs)
	return xs[len(xs)/2]
}
