package protocoltest_test

import (
	"testing"

	"distsim/internal/dev/testlevel"
	"distsim/nodes/wal"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/guestprotocols/raft"
)

// coreHandler runs the core that testdata/guestprotocols runs with sockets and files.
type coreHandler struct {
	bug     string
	core    *raft.Core
	disk    wal.Journal[raft.Saved]
	waiting map[string]sim.ReplyTo
}

func (h *coreHandler) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		h.boot(env)
	case electionDue:
		h.core.Timeout()
	case heartbeatDue:
		h.core.Heartbeat()
		env.Arm(heartbeatDue{}, electionTimeout/4)
	case raft.Message:
		h.core.Receive(m)
	case raft.Entry:
		h.propose(env, m)
	}
	out := h.core.Take()
	if out.Save != nil {
		h.disk.Save(*out.Save)
	}
	for _, m := range out.Send {
		env.Send(sim.Server(m.To), m)
	}
	h.answer(env, out.Answers)
	if out.Postpone {
		postponeElection(env)
	}
}

func (h *coreHandler) boot(env *sim.Env) {
	var saved raft.Saved
	h.disk.Open(env, "log", func(s raft.Saved) { saved = s })
	h.core = raft.New(env.ID().Ordinal(), saved, h.bug)
	h.waiting = map[string]sim.ReplyTo{}
	env.Arm(heartbeatDue{}, electionTimeout/4)
	postponeElection(env)
}

func postponeElection(env *sim.Env) {
	env.Arm(electionDue{}, env.Duration("election", sim.Uniform(electionTimeout/2, electionTimeout)))
}

func (h *coreHandler) propose(env *sim.Env, e raft.Entry) {
	if h.core.Propose(e) {
		h.waiting[e.ID] = env.ReplyTo()
	} else {
		env.Reply(env.ReplyTo(), raft.Entry{})
	}
}

func (h *coreHandler) answer(env *sim.Env, answers []raft.Entry) {
	for _, e := range answers {
		if client, ok := h.waiting[e.ID]; ok {
			env.Reply(client, e)
			delete(h.waiting, e.ID)
		}
	}
}

func coreRaft(bug string) protocoltest.Raft {
	r := myRaft
	r.Servers = 3 // the core is written for that size
	r.Server = func() sim.Node { return &coreHandler{bug: bug} }
	r.Call = func(p *sim.Proc, to sim.NodeID, id history.ID, op ops.Op) (ops.Result, bool) {
		e, _ := sim.Call[raft.Entry](p, to, raft.Entry{ID: id.String(), Key: op.Key, Value: op.Value}, electionTimeout)
		if op.Kind == ops.Put {
			return ops.Result{OK: true}, e.ID != ""
		}
		return ops.Result{Value: e.Value, Found: e.Value != ""}, e.ID != ""
	}
	r.State = func(server sim.Node) protocoltest.RaftState {
		saved, leads, commit := server.(*coreHandler).core.Status()
		return protocoltest.RaftState{
			Term:        uint64(saved.Term),
			VotedFor:    sim.NodeID(saved.Vote),
			Leader:      leads,
			CommitIndex: uint64(commit),
			LastIndex:   uint64(len(saved.Log)),
			TermAt:      func(index uint64) uint64 { return uint64(saved.Log[index-1].Term) },
		}
	}
	return r
}

func TestCoreWithoutIO(t *testing.T) {
	testlevel.Costly(t)
	correct, broken := coreRaft(""), coreRaft("figure-8")
	passes(t, correct.Config(), correct.Build)
	mutant{"figure 8", "commits-own-term"}.detect(t, broken.Config(), broken.Build)
}
