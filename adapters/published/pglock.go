package published

import (
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/sim/guest/servers"
	"distsim/sim/simtest"
)

func init() {
	register(Library{
		Name: "pglock", Set: HeldOut, Bug: "v1.12.0", Fixed: "v1.13.0",
		test: func(t *testing.T, version string) *system {
			const lease = 3 * time.Second // as in the program
			contender := goProgram(t, "pglock", "cirello.io/pglock", version)
			exclusion := simtest.Judges(service.ExclusiveFor(lease), service.OneHolder(lease))
			return goLock(servers.Postgres("").Node(), contender, lease, exclusion)
		},
	})
}
