//go:build unix

package simtest

import (
	"syscall"
	"time"
)

// childrenCPU is the CPU time of the child processes that have ended, such as guests.
func childrenCPU() time.Duration {
	var u syscall.Rusage
	if syscall.Getrusage(syscall.RUSAGE_CHILDREN, &u) != nil {
		return 0
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
