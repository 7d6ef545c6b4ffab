package raft

import (
	"testing"

	"distsim/internal/hunt/engine"
	"distsim/internal/plan/planfile"
)

// The quorum needs a follower whose snapshot takes longer to arrive than a leader stays in office.
func TestTransfersDoNotStarveASnapshot(t *testing.T) {
	plan, err := planfile.Read("testdata/handover-during-snapshot.yaml")
	if err != nil {
		t.Fatal(err)
	}
	s, _ := engine.Find(All(), plan.Scenario)
	run, err := s.Run(plan, engine.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r := run.Result; len(r.Findings) > 0 || r.Liveness == nil {
		t.Errorf("got %v, want a liveness check that passes", r.Findings)
	}
}
