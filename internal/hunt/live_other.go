//go:build !linux

package hunt

import "time"

// liveCPUTime is 0, since guests run only on Linux.
func liveCPUTime() time.Duration { return 0 }
