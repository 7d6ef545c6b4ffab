package watch

import (
	"syscall"
	"time"
)

// busyTime is the lesser of the real time and the CPU time of this process. A busy machine does not lengthen it.
func busyTime(elapsed time.Duration) time.Duration {
	var created, exited, kernel, user syscall.Filetime
	self, _ := syscall.GetCurrentProcess() // it returns a constant
	if syscall.GetProcessTimes(self, &created, &exited, &kernel, &user) != nil {
		return elapsed
	}
	ticks := (int64(kernel.HighDateTime)+int64(user.HighDateTime))<<32 + int64(kernel.LowDateTime) + int64(user.LowDateTime)
	return min(elapsed, time.Duration(ticks)*100*time.Nanosecond)
}
