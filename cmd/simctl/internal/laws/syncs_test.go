//go:build linux

package laws

import (
	"slices"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/dev/sweep"
	"distsim/internal/semantics"
)

func TestSweepAnAddedFaultFailsOnlySomeSyncs(t *testing.T) {
	sweep.Only(t)
	s := inGo("pastes", pastes)
	test := s.open(t)
	semanticstest.Sides(t, semantics.SomeSyncsFail, false, true, func(version int) bool {
		plan := seeded(18)
		plan.Semantics = version
		return slices.ContainsFunc(mustRun(t, test, plan).Plan.Faults, func(e faults.Entry) bool {
			f, ok := e.Fault.(faults.SyncFail)
			return ok && f.PPM == 500_000
		})
	})
}
