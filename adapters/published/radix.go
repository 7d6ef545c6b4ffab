package published

import "testing"

func init() {
	register(Library{
		Name: "radix", Set: HeldOut, Bug: "v3.3.0", Fixed: "v3.3.1",
		test: func(t *testing.T, version string) *system {
			app := goProgram(t, "radix", "github.com/mediocregopher/radix/v3", version).Node()
			return keyValue(t, durableRedis(), app, app)
		},
	})
}
