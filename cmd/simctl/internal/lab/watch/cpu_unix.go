//go:build unix

package watch

import (
	"syscall"
	"time"
)

// busyTime is the lesser of the real time and the CPU time of this process. A busy machine does not lengthen it.
func busyTime(elapsed time.Duration) time.Duration {
	var usage syscall.Rusage
	if syscall.Getrusage(syscall.RUSAGE_SELF, &usage) != nil {
		return elapsed
	}
	return min(elapsed, time.Duration(usage.Utime.Nano()+usage.Stime.Nano()))
}
