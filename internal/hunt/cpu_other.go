//go:build !unix

package hunt

import "time"

var started = time.Now()

// CPUTime is the real time of this process, on a system where its CPU time is not measured.
func CPUTime() time.Duration { return time.Since(started) }
