package protocoltest

import (
	"slices"
	"time"

	"distsim/internal/doubt"
	"distsim/internal/kernel/startup"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// This file raises doubts about behavior that is usually a bug, although a correct design may have it.

// An idle log has stopped growing after restingTimeouts without a new entry. It never stops if it still grows after growingTimeouts.
const (
	restingTimeouts = 3
	growingTimeouts = 100
)

// watchIdleLog lets a run go on after its last operation, to see whether the committed log stops growing.
func (g *raftGroup) watchIdleLog(w *sim.World) {
	timeout := sim.Time(g.raft.Timeout)
	from, grew, highest := sim.Never, sim.Time(0), uint64(0)
	look := func() (waits bool) {
		if from == sim.Never || g.committed > highest {
			from, grew, highest = min(from, w.Now()), w.Now(), g.committed
		}
		if grew-from > growingTimeouts*timeout {
			settings.Of(w).Doubts.Add(doubt.New(doubt.Waste, "check what the leader does after a commit",
				"the log keeps growing although no client sends a request"))
			return false
		}
		return w.Now()-grew < restingTimeouts*timeout
	}
	state := w.Internals().State()
	state.Waits = append(state.Waits, startup.Wait{Bound: time.Duration(growingTimeouts * timeout), Look: look})
}

// unansweredCalls is how many first calls must go unanswered without an excuse, before any is answered.
const unansweredCalls = 10

// firstCallWatch finds a bank whose clients learn an outcome only when they ask again.
type firstCallWatch struct {
	world      *sim.World
	answered   bool
	unanswered int
}

// begin is called before the first call of a transaction, and its result after that call. A nil watch does nothing.
func (f *firstCallWatch) begin(client sim.NodeID) (end func(outcome TxState)) {
	if f == nil || f.answered {
		return func(TxState) {}
	}
	w, began := f.world, f.world.Now()
	return func(outcome TxState) {
		f.answered = f.answered || outcome >= Committed
		nodes := slices.Concat(w.Servers(), []sim.NodeID{client})
		missed := func(id sim.NodeID) bool { return sim.Time(w.Internals().LastMissed(uint32(id))) >= began }
		if f.answered || w.HealthySince(nodes...) > began || slices.ContainsFunc(nodes, missed) {
			return
		}
		f.unanswered++
		if f.unanswered == unansweredCalls {
			settings.Of(w).Doubts.Add(doubt.New(doubt.Waste, "let the coordinator reply when it decides",
				"the first Call of each transaction returns Unknown, even without faults"))
		}
	}
}
