package protocoltest_test

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

// survivesCrashes crashes n2 in the middle of each of its first steps for a message.
func survivesCrashes(t *testing.T, cfg simtest.Config, build func(*sim.World), from sim.NodeID, message string) (crashes int) {
	t.Helper()
	victim := sim.Server(2)
	for k := uint64(1); k <= 4; k++ {
		for crash := (faults.Crash{Target: faults.On(victim), BeforeEffect: 2}); crash.BeforeEffect <= 5; crash.BeforeEffect++ {
			step := sim.Identity{Subject: sim.OfMessage, Node: from, Peer: victim, Name: "protocoltest_test." + message, K: k}
			entry := faults.Entry{Fault: crash, After: step, For: 100 * time.Millisecond}
			out, err := simtest.Replay(cfg, faults.Plan{Version: 1, Seed: 1, Faults: []faults.Entry{entry}}, build)
			if err != nil {
				t.Fatal(err)
			}
			if len(out.Findings) > 0 {
				t.Fatalf("%s %d, effect %d: got %s, want no violation", message, k, crash.BeforeEffect, out.Findings[0].Detail)
			}
			crashes += int(out.World.Incarnation(victim)) - 1
		}
	}
	return crashes
}

// lateVoter shows Prepared only from the step after its sync, in which it votes.
type lateVoter struct {
	participant
	syncing map[history.ID]bool
}

type synced ballot

func (p *lateVoter) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case prepare:
		p.syncing[m.ID] = true
		p.onPrepare(env, env.ID(), m)
	case ballot:
		env.Send(env.ID(), synced(m))
	case synced:
		delete(p.syncing, m.ID)
		env.Send(sim.Server(1), ballot(m))
		env.Send(env.ID(), struct{}{}) // an effect for the crash to precede
	default:
		p.participant.Step(env, from, m)
	}
}

func TestCrashMayHideAVote(t *testing.T) {
	b := myBank
	b.Participant = func(balances map[string]int64) sim.Node {
		return &lateVoter{participant{balances: balances}, map[history.ID]bool{}}
	}
	b.State = func(server sim.Node, id history.ID) protocoltest.TxState {
		p, ok := server.(*lateVoter)
		switch {
		case !ok:
			return myBank.State(server, id)
		case p.syncing[id]:
			return protocoltest.Unknown
		}
		return myBank.State(&p.participant, id)
	}
	if survivesCrashes(t, b.Config(), b.Build, sim.Server(2), "synced") == 0 {
		t.Error("no participant crashed")
	}
}

// forgetful shows no decisions, and refuses a copy of a prepare for each transaction that it has committed.
type forgetful struct {
	participant
	refused map[history.ID]bool
}

type latePrepare inquiry

func (p *forgetful) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	p.participant.Step(env, from, m)
	switch m := m.(type) {
	case sim.Boot:
		for id, b := range p.branches {
			p.refused[id] = b.Status == "committed"
		}
	case decision:
		env.Send(env.ID(), latePrepare{m.ID})
	case latePrepare:
		p.refused[m.ID] = true
	}
}

func TestParticipantMayForgetAsItCommits(t *testing.T) {
	b := myBank
	b.Participant = func(balances map[string]int64) sim.Node {
		return &forgetful{participant{balances: balances}, map[history.ID]bool{}}
	}
	b.State = func(server sim.Node, id history.ID) protocoltest.TxState {
		p, ok := server.(*forgetful)
		switch {
		case !ok:
			return myBank.State(server, id)
		case p.branches[id].Status == "prepared":
			return protocoltest.Prepared
		case p.refused[id]:
			return protocoltest.Aborted
		}
		return protocoltest.Unknown
	}
	if survivesCrashes(t, b.Config(), b.Build, sim.Server(1), "prepare") == 0 {
		t.Error("no participant crashed")
	}
}

// waverer refuses its first prepare in memory, and loses that in a crash. A copy of the prepare then succeeds.
type waverer struct {
	participant
	refused *prepare // outlives the crash, like the copy in the network
	refuses bool
}

func (p *waverer) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if request, ok := m.(prepare); ok && p.refused.ID.N == 0 {
		*p.refused, p.refuses = request, true
		return
	}
	if _, ok := m.(latePrepare); ok {
		from, m = sim.Server(1), *p.refused
	}
	p.participant.Step(env, from, m)
	if _, ok := m.(sim.Boot); ok && p.refused.ID.N != 0 {
		env.Send(env.ID(), latePrepare{})
	}
}

func TestCrashMayLoseARefusal(t *testing.T) {
	cfg := myBank.Config()
	cfg.AtRest = nil                       // it knows no waverer
	cfg.Accept = []string{"shared-memory"} // see waverer.refused
	first := sim.Identity{Subject: sim.OfMessage, Node: sim.Server(1), Peer: sim.Server(2), Name: "protocoltest_test.prepare", K: 1}
	cfg.Seeds, cfg.Script = 10, []faults.Entry{{Fault: faults.Crash{Target: faults.On(sim.Server(2))}, After: first, For: time.Microsecond}}
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) {
		b, refused := myBank, &prepare{}
		b.Participant = func(balances map[string]int64) sim.Node {
			if _, isFirst := balances["a1"]; !isFirst {
				return myBank.Participant(balances)
			}
			return &waverer{participant: participant{balances: balances}, refused: refused}
		}
		b.State = func(server sim.Node, id history.ID) protocoltest.TxState {
			p, ok := server.(*waverer)
			switch {
			case !ok:
				return myBank.State(server, id)
			case p.refuses && id == refused.ID:
				return protocoltest.Aborted
			}
			return myBank.State(&p.participant, id)
		}
		b.Build(w)
	})
}
