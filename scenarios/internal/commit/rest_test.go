package commit

import (
	"testing"

	"distsim/scenarios/engine"
	"distsim/scenarios/internal/scenariotest"
	"distsim/sim/run"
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
