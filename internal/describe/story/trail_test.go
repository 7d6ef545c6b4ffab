package story

import (
	"strings"
	"testing"

	"distsim/internal/guests"
	"distsim/sim"
	"distsim/sim/history"
)

func TestTwoHoldersAreNotFollowedIntoTheNextRound(t *testing.T) {
	trace := &sim.Trace{Names: []sim.Name{{}, {Name: guests.SeedDraw}}}
	add := func(kind sim.Kind, client int, text string) uint64 {
		trace.Add(sim.Record{Core: sim.Core{Kind: kind, Node: sim.Client(client), Inc: 1}, Text: text})
		return trace.Len
	}
	acquire := func(client, n int) history.Op {
		op := history.Op{ID: history.ID{Client: client, N: n}, Input: "acquire(report)", Output: "granted", Outcome: history.OK}
		op.Invoked = add(sim.KindInvoke, client, op.ID.String()+" acquire(report)")
		op.Returned = add(sim.KindReturn, client, op.ID.String()+" acquire(report) -> granted")
		return op
	}
	old, rival := acquire(1, 1), acquire(2, 1)
	add(sim.KindLog, 1, "error: cannot renew report in the first round")
	acquire(1, 2)
	add(sim.KindLog, 1, "error: the next round has lost report")

	v := sim.Violation{Property: "one-holder", Subject: "report", Detail: "two holders: report has two holders"}
	var told strings.Builder
	for _, m := range New(trace, nil, []sim.NodeID{sim.Client(1), sim.Client(2)}).follow(v, []history.Op{rival, old}, mostSteps) {
		told.WriteString(m.text + "\n")
	}
	if got := told.String(); !strings.Contains(got, "first round") || strings.Contains(got, "next round") {
		t.Errorf("want only the first round, got:\n%s", got)
	}
}
