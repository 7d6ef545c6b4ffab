package engine_test

import (
	"slices"
	"testing"

	"distsim/internal/hunt/engine"
)

// Seed 8 has an outage only in a hunt, even if that has no parameter left to choose.
func TestReplayOfAnOutageAsksForTheFaultsOfAHunt(t *testing.T) {
	s := alarmed(named("twopc"))
	values, err := s.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	r := mustHunt(t, engine.Hunt{Scenario: s, From: 8, To: 8, Drawn: true, Params: values})
	plan := seeded(8)
	plan.Params = planParams(values)
	if len(r.Failures) != 1 || mustRun(t, s, plan, engine.Options{Drawn: true}).Result.DrawnFaults {
		t.Fatalf("got %+v, want a failure with an outage", r.Failures)
	}
	if args := r.Failures[0].Replay; slices.Contains(args, "--shape") {
		t.Errorf("the replay is %q, want no --shape", args)
	}
}
