package engine

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"distsim/internal/run"
)

// Earlier versions stored no outcomes. A sum that includes such runs shows none, in either order.
func TestStoredCoverageWithoutOutcomes(t *testing.T) {
	var old HuntReport
	if err := json.Unmarshal([]byte(`{"ran":5,"coverage":{"runs":5,"faults":[],"operations":40,"overlapped":7,"marks":[]}}`), &old); err != nil {
		t.Fatal(err)
	}
	fresh := HuntReport{Ran: 2, Coverage: run.Coverage{Runs: 2, Operations: 2, NeedsSuccess: true, Outcomes: &run.Outcomes{Unknown: 2}}}
	for _, parts := range [][]*HuntReport{{&old, &fresh}, {&fresh, &old}} {
		var sum HuntReport
		for _, part := range parts {
			sum.merge(part)
		}
		text, err := json.Marshal(sum)
		lines := sum.Coverage.Lines()
		if err != nil || strings.Contains(string(text), "outcomes") || sum.Exit() != 0 || !slices.Contains(lines, "operations  42, 16% concurrent with another on the same data") {
			t.Errorf("got exit %d, %q, %s, %v; want a pass without outcomes", sum.Exit(), lines, text, err)
		}
	}
}
