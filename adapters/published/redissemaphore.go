package published

import (
	"testing"
	"time"
)

func init() {
	register(Library{
		Name: "redis-semaphore", Set: HeldOut, Bug: "5.3.0", Fixed: "5.3.1",
		test: func(t *testing.T, version string) *system {
			const lease = 10 * time.Second // the default lockTimeout
			app := nodeJS(t, "redissemaphore", version).Node()
			return httpLock(t, durableRedis(), lease, app, app)
		},
	})
}
