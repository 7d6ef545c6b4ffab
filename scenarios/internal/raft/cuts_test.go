package raft

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/sweep"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// someLinks is a plan in which two servers reach only a part of the three others, for good.
func someLinks(seed uint64) faults.Plan {
	plan, order := scenariotest.Seeded(seed), kit.Servers(1, 5)
	first := int(seed % 5)
	order = append(order[first:], order[:first]...)
	cut := func(groups ...[]sim.NodeID) {
		plan.Faults = append(plan.Faults, faults.Entry{Fault: faults.Partition{Groups: groups}, At: sim.Time(time.Second)})
	}
	far, apart := 1+int(seed/5%2), int(seed/10%2)
	cut(order[3:4], order[:far])
	cut(order[4:], order[apart:apart+far])
	if seed/20%3 < 2 {
		cut(order[3:4], order[4:])
	}
	return plan
}

// undercut is Raft with some configuration. promise is made about its runs under such cuts; nil: what
// scenarios promise.
func undercut(cfg raft.Config, promise *faults.UnderCuts) *engine.Scenario {
	s := raftFamily("undercut", "", func(engine.Values) kv.Config { return kv.Config{Raft: cfg} })
	s.Params = kit.KVParams("5", 1)
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declareRaft(v)
		if promise != nil {
			d.Live.Cuts = promise
		}
		return d
	}
	return s
}

// Partial cuts last into the core phase where all servers have PreVote and CheckQuorum, and progress is
// made under them.
func TestSweepProgressUnderPartialCuts(t *testing.T) {
	from, to := sweep.Few(t, 6, 1000, 20)
	for _, s := range []*engine.Scenario{undercut(raft.Config{PreVote: true, CheckQuorum: true}, nil), partialPartitionPreVote(), raftLease()} {
		for seed := uint64(from); seed <= uint64(to); seed++ {
			r := scenariotest.MustRun(t, s, someLinks(seed), engine.Options{}).Report
			if r.Liveness == nil || r.Liveness.BoundNS != int64(kit.CutsLive(5).Bound) || r.Verdict != "holds" {
				t.Errorf("%s, seed %d: %s, liveness %+v; want progress under the cuts", s.Name, seed, r.Verdict, r.Liveness)
			}
		}
	}
}

// A mutant without CheckQuorum stalls: some server still hears the leader that has lost its quorum, and
// refuses to vote. So nothing is promised for it, and its links are healed.
func TestPartialCutsWithoutCheckQuorumStall(t *testing.T) {
	always := &faults.UnderCuts{Bound: kit.Seconds(60), If: func(*sim.World) bool { return true }}
	for seed := uint64(1); ; seed++ {
		if seed > 30 {
			t.Fatal("the mutant never stalled")
		}
		if scenariotest.MustRun(t, undercut(raft.Config{PreVote: true}, always), someLinks(seed), engine.Options{}).Report.Verdict != "stalled" {
			continue
		}
		if r := scenariotest.MustRun(t, undercut(raft.Config{PreVote: true}, nil), someLinks(seed), engine.Options{}).Report; r.Verdict != "holds" {
			t.Errorf("seed %d: %s, want no judgement under the cuts", seed, r.Verdict)
		}
		return
	}
}
