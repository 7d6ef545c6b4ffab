//go:build unix

package bench

import "syscall"

// CPUTime is how many nanoseconds the process has computed, to the microsecond.
func CPUTime() int64 {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		panic(err)
	}
	return u.Utime.Nano() + u.Stime.Nano()
}
