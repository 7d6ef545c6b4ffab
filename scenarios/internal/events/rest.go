package events

import (
	"fmt"
	"slices"

	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// processEnds states that the background process finishes after the other clients. It ends by itself once
// every order is settled, or its read model has every event.
func processEnds(b *engine.Build) {
	process := besides(b.Values)
	b.ComesToRest(run.Rest{
		Bound: kit.RestAfterElections(b.Values.Int("nodes")), Heartbeat: kit.Heartbeat,
		Busy: func(w *sim.World) bool {
			return slices.ContainsFunc(w.Clients(), func(id sim.NodeID) bool { return id != process && runs(w, id) })
		},
		Open: func(w *sim.World) error {
			if !runs(w, process) {
				return nil
			}
			for _, op := range slices.Backward(w.PeekHistory()) {
				if op.ID.Client == process.Ordinal() {
					return fmt.Errorf("the background process %v is still at work; its latest operation is %s", process, op.Call())
				}
			}
			return fmt.Errorf("the background process %v has not begun its work", process)
		},
	})
}

func runs(w *sim.World, client sim.NodeID) bool {
	p, ok := w.Node(client).(interface{ Returned() bool })
	return ok && !p.Returned()
}
