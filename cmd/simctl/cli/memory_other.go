//go:build !linux

package cli

import "math"

// addressSpace is how many bytes the process may map. Only Linux is asked for a limit.
func addressSpace() int64 { return math.MaxInt64 }
