package outline

import (
	"testing"

	"distsim/checker/story"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/run"
)

func TestRowsAboutOtherItems(t *testing.T) {
	for _, c := range []struct {
		item, other, row string
		leftOut          bool
	}{
		{"c3.2", "c4.2", `n2 receives from n1: Prepare c4.2`, true},
		{"c3.2", "c4.2", `n2 logs: c4.2 waits for c3.2`, false},
		{"c3.2", "c4.2", `n2 logs: n2 has version c1.0 of "n2"`, false},
		{"7", "200", `n1 replies 200 OK in term 3`, false},
		{"7", "200", `n1 receives Prepare{ID:"200"}`, true},
		{"alice", "bob", `n1 receives Prepare{ID:"bob"}`, true},
		{"b", "a", `n1 sends a request`, false},
		{"k1\xff", "k2\xff", "n1 receives k2\xff", true},
	} {
		calls := []history.Op{{Asked: `atomic("` + c.item + `")`}, {Asked: `atomic("` + c.other + `",n1)`}, {Asked: "decisions(n2)"}}
		b := &builder{sockets: true, trace: &sim.Trace{}, finding: &run.Finding{}, result: &run.Result{Operations: calls}}
		b.finding.Subject = c.item
		if got := b.isAboutOtherItem(story.Step{Record: 1, Text: c.row}); got != c.leftOut {
			t.Errorf("with the items %q and %q, %q is left out: %t", c.item, c.other, c.row, got)
		}
	}
}
