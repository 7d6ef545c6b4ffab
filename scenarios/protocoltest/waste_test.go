package protocoltest_test

import (
	"fmt"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/simtest"
)

func appendsAfterEachCommit(server sim.Node, _ *sim.Env, m sim.Message) sim.Message {
	if s := server.(*raftServer); m == (heartbeatDue{}) && s.commit == s.lastIndex() {
		s.save(s.lastIndex(), entry{Term: s.term})
	}
	return m
}

func answersOnlyRetries(server sim.Node, _ *sim.Env, m sim.Message) sim.Message {
	if vote, ok := m.(ballot); ok && server.(*coordinator).open[vote.ID] != nil {
		server.(*coordinator).open[vote.ID].client = sim.ReplyTo{}
	}
	return m
}

func TestWasteIsASignOfABug(t *testing.T) {
	const watchesIdleLog = 28 // one seed in 16 does
	for _, c := range []struct {
		wasteful, correct adapter
		text              string
	}{
		{tamperedRaft(appendsAfterEachCommit), myRaft, "the log keeps growing"},
		{tamperedBank(answersOnlyRetries), myBank, "the first Call of each transaction"},
	} {
		for i, kit := range []adapter{c.wasteful, c.correct} {
			o, err := simtest.Replay(kit.Config(), faults.Plan{Seed: watchesIdleLog, Semantics: semantics.Current, Faults: []faults.Entry{}}, kit.Build)
			if err != nil {
				t.Fatal(err)
			}
			standing := doubt.Judge(o.Result.Coverage.Doubts, nil, nil).Standing
			if want := i == 0; o.Failed() || standing.Has(doubt.Waste) != want || strings.Contains(fmt.Sprint(standing), c.text) != want {
				t.Errorf("got %v and the doubts %v; want no violation, with %q: %t", o.Findings, standing, c.text, want)
			}
		}
	}
}
