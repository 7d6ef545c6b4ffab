package events

import (
	"testing"

	"distsim/internal/dev/scenariotest"
	"distsim/internal/hunt/engine"
)

// Snapshots are restored at the end of a stream too. Only then does nothing but the snapshot say which
// version the aggregate has.
func TestSnapshotsWithoutLaterEvents(t *testing.T) {
	found := 0
	for seed := uint64(1); seed <= 10; seed++ {
		found += scenariotest.MustRun(t, esSnapshot(), scenariotest.Seeded(seed), engine.Options{}).World.Reached()["snapshot without later events"]
	}
	if found == 0 {
		t.Error("every snapshot is followed by events")
	}
}
