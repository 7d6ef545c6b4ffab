//go:build !unix && !windows

package watch

import "time"

// busyTime is the real time on a system without getrusage.
func busyTime(elapsed time.Duration) time.Duration { return elapsed }
