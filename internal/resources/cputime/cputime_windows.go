package cputime

import (
	"syscall"
	"time"
)

// Used is the CPU time of this process. Windows keeps no sum for its children, but it runs no guests either.
func Used() time.Duration {
	var created, exited, kernel, user syscall.Filetime
	self, _ := syscall.GetCurrentProcess() // it returns a constant
	if syscall.GetProcessTimes(self, &created, &exited, &kernel, &user) != nil {
		return 0
	}
	return duration(kernel) + duration(user)
}

// duration converts an amount of time, which counts 100ns. Filetime.Nanoseconds would take it for a date.
func duration(t syscall.Filetime) time.Duration {
	return time.Duration(int64(t.HighDateTime)<<32|int64(t.LowDateTime)) * 100
}
