package history

import "time"

// Life is one incarnation of a client, from its first operation on. All its operations share it, and it changes as the
// run goes on. Its times are true virtual times since the start of the run.
type Life struct {
	// Pauses are the times for which a fault kept the client, or one of its goroutines, from running. They are in the
	// order of their beginnings, and may overlap. One that is not over lasts until math.MaxInt64.
	Pauses []Span

	Ended   bool // it has crashed, exited or returned
	EndedAt time.Duration
}

// Span is a time from one instant until another.
type Span struct{ From, To time.Duration }

// Paused is how much of a span lies within the pauses. It is 0 for a nil Life.
func (l *Life) Paused(within Span) (total time.Duration) {
	if l == nil {
		return 0
	}
	for _, p := range l.Pauses {
		from, to := max(p.From, within.From), min(p.To, within.To)
		if from < to {
			total += to - from
			within.From = to
		}
	}
	return total
}
