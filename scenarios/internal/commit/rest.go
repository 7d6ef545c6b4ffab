package commit

import (
	"slices"
	"time"

	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/nodes/twopc"
	"distsim/nodes/twopc/invariant"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
)

// transactionsEnd states that in the end no server has a transaction or a lock.
func transactionsEnd(b *engine.Build, keeping twopc.Keeping) {
	bound := kit.RestAfterElections(coordinators(keeping))
	if keeping == twopc.Alone {
		bound = kit.RestWithin
	}
	kit.ComesToRest(b, bound, kit.InView("transactions", "locked"))
}

// allDecide states that in the end every server that has not crashed has decided each of its transactions.
func allDecide(b *engine.Build) {
	kit.ComesToRest(b, kit.RestWithin, func(w *sim.World, id sim.NodeID) string {
		if n, up := w.Node(id).(interface{ Changes() []invariant.Change }); up {
			return undecided(n.Changes())
		}
		return ""
	})
}

// undecided names a transaction whose last change is no decision; "" if there is none.
func undecided(changes []invariant.Change) string {
	var open []invariant.Change
	for _, c := range changes {
		open = slices.DeleteFunc(open, func(x invariant.Change) bool { return x.Tx == c.Tx })
		if c.State != invariant.Committed && c.State != invariant.Aborted {
			open = append(open, c)
		}
	}
	if len(open) == 0 {
		return ""
	}
	return "an undecided transaction: " + open[0].Tx.String() + " " + open[0].State.String()
}

// bankOutages outlast a client's deadline, which is longer than the coordinator waits for votes.
func bankOutages(cfg twopc.Config) *run.Outages {
	types := []string{"twopc.Begin", "twopc.Outcome", "twopc.Prepare", "twopc.Vote", "twopc.Commit", "twopc.Ack", "twopc.Abort",
		"twopc.Inquiry", "twopc.Wound"}
	if cfg.AskPeers {
		types = append(types, "twopc.Answer")
	}
	if cfg.Batch > 1 {
		types = append(types, "twopc.Batch")
	}
	return &run.Outages{Types: types, Timeout: 4 * time.Second}
}

// probeGiveUps counts how often coordinators and clients stop waiting.
func probeGiveUps(b *engine.Build) {
	votes := 0
	b.World.AddInvariant(sim.ObserveSends(func(w *sim.World, _, _ sim.NodeID, m sim.Message) {
		if _, aborts := m.(*twopc.Abort); aborts {
			if cause, _ := w.Trigger(); cause.Kind == sim.KindTimer {
				votes++
			}
		}
	}))
	b.Probes(func() []run.Mark {
		givenUp := slices.DeleteFunc(b.World.History(), func(op history.Op) bool { return op.Outcome == history.OK || op.Returned == 0 })
		return []run.Mark{{Name: "abort sent as votes timed out", Times: votes}, {Name: "transaction given up", Times: len(givenUp)}}
	})
}
