package kv

import (
	"testing"
	"time"

	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

const timeout = 400 * time.Millisecond

var verbs = map[ops.Kind]string{ops.Get: "get", ops.Put: "put", ops.Append: "append", ops.CAS: "cas", ops.Delete: "delete"}

func adapter(members bool) protocoltest.Raft {
	r := protocoltest.Raft{
		Server:  func() sim.Node { return New(Defaults()) },
		Timeout: timeout,
		Call: func(p *sim.Proc, to sim.NodeID, id history.ID, op ops.Op) (ops.Result, bool) {
			r, ok := sim.Call[Reply](p, to, Command{id.Client, id.N, verbs[op.Kind], op.Key, op.Value, op.Expect}, timeout)
			return ops.Result(r.Result), ok && r.OK
		},
		State: func(n sim.Node) protocoltest.RaftState {
			s := n.(*Server)
			st := s.rn.BasicStatus()
			last, _ := s.mem.LastIndex()
			state := protocoltest.RaftState{
				Term: st.GetTerm(), VotedFor: node(st.GetVote()), Leader: st.Lead == s.id,
				CommitIndex: st.GetCommit(), LastIndex: last, SnapshotIndex: s.snapAt,
				TermAt: func(i uint64) uint64 { t, _ := s.mem.Term(i); return t },
			}
			for _, v := range s.conf.GetVoters() {
				state.Voters = append(state.Voters, node(v))
			}
			return state
		},
	}
	if members {
		r.ChangeVoter = func(p *sim.Proc, to, server sim.NodeID, add bool) bool {
			r, ok := sim.Call[Reply](p, to, Member{server, add}, timeout)
			return ok && r.OK
		}
	}
	return r
}

func run(t *testing.T, r protocoltest.Raft) {
	cfg := r.Config()
	cfg.Seeds = 40 // few, to keep the example quick
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) {
		r.Build(w)
		w.AddInvariant(sim.ReplicasAgree())
	})
}

func TestKV(t *testing.T)      { run(t, adapter(false)) }
func TestMembers(t *testing.T) { run(t, adapter(true)) }
