package story

import (
	"testing"

	"distsim/sim"
	"distsim/sim/history"
)

func TestTwoHoldersAreNotFollowedIntoTheNextRound(t *testing.T) {
	trace := &sim.Trace{}
	answer := func(client int, call string) history.Op {
		op := history.Op{ID: history.ID{Client: client, N: 1}, Input: call, Returned: trace.Len + 1}
		trace.Add(sim.Record{Core: sim.Core{Kind: sim.KindReturn, Node: sim.Client(client)}, Text: op.ID.String() + " " + call + " -> ok"})
		return op
	}
	old, rival := answer(1, "acquire(l)"), answer(2, "acquire(l)")
	answer(2, "acquire(l)")
	release := answer(1, "release(l)")
	answer(1, "acquire(l)")
	got := New(trace, nil, nil).beforeNextGrant([]history.Op{rival, old}, rival.Returned, trace.Len)
	if got != release.Returned {
		t.Errorf("they are followed up to record %d, want %d", got, release.Returned)
	}
}
