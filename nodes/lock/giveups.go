package lock

import (
	"strings"

	"distsim/sim"
)

// GiveUps counts the ways in which the Clients of one world stop waiting.
type GiveUps struct {
	Releases int // that got no answer within Config.Patience
	InDoubt  int // other requests that got none, and may have taken effect
	Harmless int // those that cannot have
	Waits    int // for a lock, which were cancelled when their time was over
	Sessions int // that ended although their clients did not close them

	last sim.PerNode[asking]
}

// asking is a client after its latest event.
type asking struct {
	ask  *ask
	lost int
}

// Observe returns what counts; pass it to World.AddInvariant.
func (g *GiveUps) Observe() sim.Invariant {
	return sim.Observe(func(w *sim.World, id sim.NodeID) {
		if !id.IsClient() {
			return
		}
		var now asking
		if u, ok := w.Node(id).(*user); ok && u.locks != nil {
			now = asking{u.locks.ask, u.locks.lost}
		}
		last := g.last.Of(id)
		if last.ask != nil && last.ask != now.ask {
			g.ended(w, last.ask)
		}
		g.Sessions += max(now.lost-last.lost, 0)
		*last = now
	})
}

// ended counts a request that the current event has ended.
func (g *GiveUps) ended(w *sim.World, a *ask) {
	if a.request.Verb == Cancel {
		g.Waits++
	}
	switch cause, _ := w.Trigger(); {
	case cause.Kind != sim.KindTimer || !strings.HasSuffix(w.Trace().NameOf(&cause), "lock.giveUp"):
	case a.request.Verb == Release:
		g.Releases++
	case a.inDoubt():
		g.InDoubt++
	default:
		g.Harmless++
	}
}
