package protocoltest_test

import (
	"slices"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/semantics"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// A tampered server gets other messages than were sent to it. The function returns nil to drop one.
type tampered struct {
	inner  sim.Node
	tamper func(server sim.Node, env *sim.Env, m sim.Message) sim.Message
}

func (s *tampered) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if m = s.tamper(s.inner, env, m); m != nil {
		s.inner.Step(env, from, m)
	}
}

func tamperedRaft(tamper func(sim.Node, *sim.Env, sim.Message) sim.Message) protocoltest.Raft {
	r := myRaft
	r.Server = func() sim.Node { return &tampered{myRaft.Server(), tamper} }
	r.State = func(server sim.Node) protocoltest.RaftState { return myRaft.State(server.(*tampered).inner) }
	return r
}

func tamperedBank(tamper func(sim.Node, *sim.Env, sim.Message) sim.Message) protocoltest.TwoPhaseCommit {
	b := myBank
	b.Coordinator = func(owners map[string]sim.NodeID) sim.Node { return &tampered{myBank.Coordinator(owners), tamper} }
	b.Participant = func(balances map[string]int64) sim.Node { return &tampered{myBank.Participant(balances), tamper} }
	b.State = func(server sim.Node, id history.ID) protocoltest.TxState {
		return myBank.State(server.(*tampered).inner, id)
	}
	return b
}

func sendsNoHeartbeats(_ sim.Node, _ *sim.Env, m sim.Message) sim.Message {
	if m == (heartbeatDue{}) {
		return nil
	}
	return m
}

func ignoresCommits(_ sim.Node, _ *sim.Env, m sim.Message) sim.Message {
	if request, ok := m.(appendEntries); ok {
		request.Commit = 0
		return request
	}
	return m
}

func ignoresRetries(server sim.Node, _ *sim.Env, m sim.Message) sim.Message {
	if request, ok := m.(begin); ok && server.(*coordinator).decided[request.ID].Status != "" {
		return nil
	}
	return m
}

func keepsMinimumBalance(server sim.Node, env *sim.Env, m sim.Message) sim.Message {
	empties := func(leg ops.Leg) bool {
		return leg.Amount < 0 && server.(*participant).balances[leg.Account] == -leg.Amount
	}
	if request, ok := m.(prepare); ok && slices.ContainsFunc(request.Legs, empties) {
		env.Send(sim.Server(1), ballot{ID: request.ID})
		return nil
	}
	return m
}

func inquiresAgain(_ sim.Node, env *sim.Env, m sim.Message) sim.Message {
	if d, ok := m.(decision); ok && env.ID() != sim.Server(1) {
		env.Arm(repeatDue{d.ID}, 2*voteTimeout)
	}
	if due, ok := m.(repeatDue); ok {
		env.Send(sim.Server(1), inquiry(due))
	}
	return m
}

type repeatDue inquiry

// sendsHeartbeats is correct, although each heartbeat names a transaction: to n1 the latest of c1, and to n2 that of c2.
func sendsHeartbeats(server sim.Node, env *sim.Env, m sim.Message) sim.Message {
	type beat struct{ Latest history.ID }
	if _, ok := m.(prepare); ok {
		env.Arm(heartbeatDue{}, voteTimeout)
	}
	if m == (heartbeatDue{}) {
		for n := 1; n <= 2; n++ {
			latest := history.ID{Client: n}
			for id := range server.(*participant).branches {
				if id.Client == n {
					latest.N = max(latest.N, id.N)
				}
			}
			env.Send(sim.Server(n), beat{latest})
		}
		env.Arm(m, voteTimeout)
	}
	return m
}

// firstViolation is the property that the first failing seed violates under some semantics, or "".
func firstViolation(t *testing.T, a adapter, version int, seeds ...uint64) string {
	cfg := a.Config()
	for _, seed := range seeds {
		o, err := simtest.Replay(cfg, faults.Plan{Seed: seed, Semantics: version}, a.Build)
		if err != nil {
			t.Fatal(err)
		}
		if o.Failed() {
			return o.Findings[0].Property
		}
	}
	return ""
}

func TestNormalService(t *testing.T) {
	first := []uint64{1, 2, 3, 4, 5, 6, 7, 8}
	aged := []uint64{14, 29, 63, 125} // one of them is, whatever idle time costs
	for _, c := range []struct {
		name     string
		kit      adapter
		seeds    []uint64
		property string
	}{
		{"no heartbeats", tamperedRaft(sendsNoHeartbeats), aged, "keeps-leader"},
		{"followers do not commit", tamperedRaft(ignoresCommits), first[:2], "followers-commit"},
		{"no answer to a retry", tamperedBank(ignoresRetries), first, "serves-clients"},
		{"an account cannot be emptied", tamperedBank(keepsMinimumBalance), first, "serves-clients"},
		{"endless inquiries", tamperedBank(inquiresAgain), first[:2], "comes-to-rest"},
	} {
		t.Run(c.name, func(t *testing.T) {
			violated := func(version int) string { return firstViolation(t, c.kit, version, c.seeds...) }
			switch c.property {
			case "serves-clients":
				semanticstest.Sides(t, semantics.InsistentTellers, "", c.property, violated)
			case "keeps-leader": // it needs the seeds that leave the servers idle
				semanticstest.Sides(t, semantics.AgedHandlers, "", c.property, violated)
			default:
				semanticstest.Always(t, c.property, violated)
			}
		})
	}
	for _, correct := range []adapter{myRaft, tamperedBank(sendsHeartbeats)} {
		if got := firstViolation(t, correct, semantics.Current, slices.Concat(first, aged)...); got != "" {
			t.Errorf("a correct %T violates %s", correct, got)
		}
	}
}

func TestSomeSeedsLeaveHandlersIdle(t *testing.T) {
	cfg := myLock.Config()
	semanticstest.Sides(t, semantics.AgedHandlers, false, true, func(version int) (aged bool) {
		o, err := simtest.Replay(cfg, faults.Plan{Seed: 14, Semantics: version}, myLock.Build)
		if err != nil {
			t.Fatal(err)
		}
		return o.Result.Operations[0].InvokedAt.Minutes() > 1
	})
}
