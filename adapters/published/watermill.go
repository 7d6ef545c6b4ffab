package published

import (
	"testing"

	"distsim/sim/guest/servers"
)

func init() {
	register(Library{
		Name: "watermill", Set: Tuning, Bug: "v1.4.0", Fixed: "v2.0.0",
		Report: "https://github.com/ThreeDotsLabs/watermill/issues/311",
		test: func(t *testing.T, version string) *system {
			folder, module := "watermill/v1", "github.com/ThreeDotsLabs/watermill-sql"
			if version == "v2.0.0" {
				folder, module = "watermill/v2", module+"/v2"
			}
			app := goProgram(t, folder, module, version).Node()
			return queue(t, servers.Postgres("").Node(), app, app)
		},
	})
}
