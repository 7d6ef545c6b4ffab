package lock

import (
	"testing"

	"distsim/internal/dev/scenariotest"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
)

// A client that gives up a release keeps its session.
func TestSweepLockThatItsHolderForgot(t *testing.T) {
	scenariotest.Mutant{
		File: "nodes/lock/session.go",
		Old:  "\t\ts.abandon()\n",
		New:  "\t\tif s.ask.request.Verb == Release {\n\t\t\ts.fail()\n\t\t\treturn\n\t\t}\n\t\ts.abandon()\n",

		Hunt:     engine.Hunt{Scenario: lockScenario(), To: 1000},
		Property: holderKnows,
		Names:    []string{"holds l", "does not know"},
	}.MustBeFound(t)
}

// A session that expires stays in the list of open ones.
func TestSweepSessionThatIsNeverReclaimed(t *testing.T) {
	scenariotest.Mutant{
		File: "nodes/lock/table.go",
		Old:  "return other == s })",
		New:  "return other == s && r.Verb == Close })",

		Hunt:     engine.Hunt{Scenario: lockScenario(), To: 100},
		Property: run.RestProperty,
		Names:    []string{"still has sessions: [c"},
	}.MustBeFound(t)
}

func TestSweepHuntsReachEveryWayToGiveUp(t *testing.T) {
	scenariotest.MustReachProbes(t, lockScenario(), 100)
}
