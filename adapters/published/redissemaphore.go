package published

import (
	"testing"
	"time"
)

func init() {
	register(Library{
		Name: "redis-semaphore", Set: HeldOut, Bug: "5.3.0", Fixed: "5.3.1",
		test: func(t *testing.T, version string) *system {
			const (
				lease  = 2 * time.Second         // as in the program
				notice = 5600 * time.Millisecond // the period of its refreshes, plus their timeout
			)
			app := nodeJS(t, "redissemaphore", version).Node()
			return httpLock(t, durableRedis(), lease, notice, app, app)
		},
	})
}
