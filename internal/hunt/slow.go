package hunt

import (
	"fmt"
	"os"
	"sync/atomic"
	"time"
)

// slowSeed is the real time after which the first slow seed is named.
const slowSeed = 5 * time.Second

// Untimed reports whether the user wants output that does not depend on the speed of the machine.
func Untimed() bool { return os.Getenv("DISTSIM_UNTIMED") != "" }

// SlowSeeds names a seed that takes long, while it runs. Later seeds must take twice as long, so that a test whose
// seeds are all slow prints few lines.
type SlowSeeds struct {
	named atomic.Int64 // after how long the latest was
}

// Watch calls say, on another goroutine, if the seed runs for long. A seed may take its usual time in any case.
// The caller stops the timer when the seed ends.
func (s *SlowSeeds) Watch(seed uint64, usual time.Duration, say func(string)) *time.Timer {
	limit := max(slowSeed, Roughly(usual), 2*time.Duration(s.named.Load()))
	return time.AfterFunc(limit, func() {
		if Untimed() {
			return
		}
		s.named.Store(int64(limit))
		say(fmt.Sprintf("seed %d is still running (%v)", seed, limit))
	})
}
