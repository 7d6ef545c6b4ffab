package isolation

import (
	"testing"

	"distsim/internal/dev/scenariotest"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
)

// The coordinator does not repeat a decision. At this level no read waits for one.
func TestSweepTransactionThatStaysPrepared(t *testing.T) {
	scenariotest.Mutant{
		File: "nodes/mvcc/coordinator.go",
		Old:  "\t\tc.env.Send(from, d)\n",
		New:  "\t\t_ = d\n",

		Hunt:     engine.Hunt{Scenario: underFaults(), To: 100, Params: []engine.Value{{Name: "isolation", Text: "read-committed"}}},
		Property: run.RestProperty,
		Names:    []string{"still has prepared: c", "keeps sending mvcc.vote"},
	}.MustBeFound(t)
}
