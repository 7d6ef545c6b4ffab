package published

import "testing"

func init() {
	register(Library{
		Name: "ioredis", Set: HeldOut, Bug: "5.3.0", Fixed: "5.3.1",
		test: func(t *testing.T, version string) *system {
			app := nodeJS(t, "ioredis", version).Node()
			return keyValue(t, durableRedis(), app, app)
		},
	})
}
