package events

import (
	"testing"

	"distsim/internal/dev/scenariotest"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
)

// The manager undoes a cancelled order again and again.
func TestSweepSagaThatNeverSettles(t *testing.T) {
	scenariotest.Mutant{
		File: "nodes/events/saga/manager.go",
		Old:  "|| w.undo(name)",
		New:  "|| w.undo(name) && len(w.open) == 0",

		Hunt:     engine.Hunt{Scenario: esSaga(), To: 20},
		Property: run.RestProperty,
		Names:    []string{"c4 is still at work"},
	}.MustBeFound(t)
}
