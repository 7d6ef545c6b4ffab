//go:build !unix

package bench

// CPUTime is wall time on this system.
func CPUTime() int64 { return WallTime() }
