package guests

import "time"

// A Stall delays the goroutines of a guest at some source lines. Several machines may share one.
type Stall struct {
	Lines  []string      // suffixes of path:line; nil: a sample
	OneIn  int64         // the sample has one line in so many
	Sample uint64        // selects them
	By     time.Duration // the longest delay; 0: until the other goroutines wait
	Always bool          // at every visit of a line, and for all of By

	// Delayed is called whenever a goroutine is delayed, with the full name of the line.
	Delayed func(line string)
}
