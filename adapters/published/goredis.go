package published

import "testing"

// The bug is in the handling of CLIENT SETINFO, which Redis has since 7.2.
func init() {
	register(Library{
		Name: "go-redis", Set: Tuning, Bug: "v9.7.1", Fixed: "v9.7.3", MinRedis: "7.2",
		Report: "https://github.com/redis/go-redis/pull/3295",
		test: func(t *testing.T, version string) *system {
			app := goProgram(t, "goredis", "github.com/redis/go-redis/v9", version).Node()
			return keyValue(t, durableRedis(), app, app)
		},
	})
}
