package cli

import (
	"math"
	"syscall"
)

// addressSpace is how many bytes the process may map: ulimit -v.
func addressSpace() int64 {
	var limit syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_AS, &limit) != nil {
		return math.MaxInt64
	}
	return int64(min(limit.Cur, math.MaxInt64))
}
