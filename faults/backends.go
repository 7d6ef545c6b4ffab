package faults

import (
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
	"distsim/sim/history"
)

// A backend is a native server that other servers ask, such as the database behind a web tier. It has no step when a client
// is acknowledged, so no other pattern aims at that moment, and native programs have too few seeds to meet it by chance.

// backendScenes is after how many acknowledgements a run crashes backends.
const backendScenes = 2

// backends watches a run for operations that succeed by way of them.
type backends struct {
	s       *scenes
	askedAt sim.PerNode[time.Duration] // by another server; 0: never
	cursor  int                        // the operations of the history before it are in open, or have ended
	open    []int
	played  int
}

func watchBackends(s *scenes) {
	b := &backends{s: s, cursor: s.w.Invoked()}
	s.w.AddInvariant(sim.ObserveSends(b.sent))
	s.w.AddInvariant(sim.Observe(b.stepped))
}

func (b *backends) sent(w *sim.World, from, to sim.NodeID, m sim.Message) {
	segment, ok := m.(guests.Segment)
	if !ok || len(segment.NewData()) == 0 || isReply(segment) || !from.IsServer() || !to.IsServer() || from == to {
		return
	}
	if machine := w.Internals().Guest(uint32(to)); machine != nil && machine.Native() {
		*b.askedAt.Of(to) = time.Duration(w.Now())
	}
}

// stepped finds the operations that the step of a client has ended.
func (b *backends) stepped(w *sim.World, id sim.NodeID) {
	if !id.IsClient() || b.played == backendScenes || b.s.in.over {
		return
	}
	h := w.PeekHistory()
	for ; b.cursor < len(h); b.cursor++ {
		b.open = append(b.open, b.cursor)
	}
	b.open = slices.DeleteFunc(b.open, func(i int) bool {
		if h[i].Outcome == history.OK {
			b.acknowledged(&h[i])
		}
		return h[i].Returned != 0 || h[i].ReturnedAt != 0
	})
}

// acknowledged cues a crash of the backends that have been asked during an operation.
func (b *backends) acknowledged(op *history.Op) {
	s := b.s
	asked := slices.DeleteFunc(s.w.Servers(), func(id sim.NodeID) bool {
		return *b.askedAt.Of(id) <= op.InvokedAt || !s.w.Up(id) || !s.mayStopNode("crash", id)
	})
	if len(asked) == 0 || len(s.cued) > 0 || b.played == backendScenes {
		return
	}
	b.played++
	crash := func(s *scenes, _ occasion) { s.then(0, s.restartEntry(asked...)) }
	s.cued = append(s.cued, cued{pattern: densePattern{play: crash}})
	s.steps.left = 0
}
