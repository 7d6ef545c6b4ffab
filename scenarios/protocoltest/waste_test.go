package protocoltest_test

import (
	"fmt"
	"strings"
	"testing"

	"distsim/faults"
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

func TestWasteGetsAWarningAndPasses(t *testing.T) {
	const watchesIdleLog = 28 // one seed in 16 does
	for _, c := range []struct {
		wasteful, correct adapter
		warning           string
	}{
		{tamperedRaft(appendsAfterEachCommit), myRaft, "the log keeps growing"},
		{tamperedBank(answersOnlyRetries), myBank, "the first Call of each transaction"},
	} {
		for i, kit := range []adapter{c.wasteful, c.correct} {
			o, err := simtest.Replay(kit.Config(), faults.Plan{Seed: watchesIdleLog, Semantics: semantics.Current, Faults: []faults.Entry{}}, kit.Build)
			if err != nil {
				t.Fatal(err)
			}
			warnings := fmt.Sprint(o.Result.Coverage.Warnings)
			if want := i == 0; o.Failed() || strings.Contains(warnings, c.warning) != want {
				t.Errorf("got %v and the warnings %s; want a pass, with %q: %t", o.Findings, warnings, c.warning, want)
			}
		}
	}
}
