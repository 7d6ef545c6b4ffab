//go:build !unix

package simtest

import "time"

// childrenCPU is 0 where there are no guests.
func childrenCPU() time.Duration { return 0 }
