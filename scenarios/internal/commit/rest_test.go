package commit

import (
	"slices"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
)

// A participant acknowledges only the first copy of a commit.
func TestSweepCommitThatIsRepeatedForever(t *testing.T) {
	scenariotest.Mutant{
		File: "nodes/twopc/participant.go",
		Old:  "\tp.commit(tx)\n\tp.send(from, &Ack{tx})",
		New:  "\tif p.find(tx) != nil {\n\t\tdefer p.send(from, &Ack{tx})\n\t}\n\tp.commit(tx)",

		Hunt:     engine.Hunt{Scenario: twopcScenario(), To: 600},
		Property: run.RestProperty,
		Names:    []string{"still has transactions: c", "keeps sending twopc.Commit"},
	}.MustBeFound(t)
}

// The coordinator waits forever for the acknowledgement of a participant that has died.
func TestSweepCoordinatorThatNeverDecides(t *testing.T) {
	scenariotest.Mutant{
		File: "nodes/threepc/coordinator.go",
		Old:  "env.Arm(due{t.tx}, c.cfg.roundTrip())",
		New:  "env.Cancel(due{t.tx})",

		Hunt:     engine.Hunt{Scenario: threepcScenario(), To: 300},
		Property: run.RestProperty,
		Names:    []string{"n1 still has an undecided transaction: c"},
	}.MustBeFound(t)
}

func TestSweepHuntsReachEveryWayToGiveUp(t *testing.T) {
	scenariotest.MustReachProbes(t, twopcScenario(), 100)
}

func TestOnlyVariantsThatBlockMayNotRest(t *testing.T) {
	excused := []string{"blocking crash", "blocking pause", "timeout crash", "timeout pause", "3pc pause"}
	s := twopcVariants()
	for _, which := range variants {
		for _, failure := range []string{"crash", "pause"} {
			plan := faults.Plan{Version: faults.Version, Scenario: s.Name, Seed: 1,
				Params: []faults.Param{{Name: "variant", Value: which}, {Name: "failure", Value: failure}}}
			r := scenariotest.MustRun(t, s, plan, engine.Options{})
			got := run.Promised(r.Result.Declared, run.RestProperty)
			if (got != run.Holds) != slices.Contains(excused, which+" "+failure) {
				t.Errorf("%s with a %s: %s %v; want it excused only for %q", which, failure, run.RestProperty, got, excused)
			}
		}
	}
}
