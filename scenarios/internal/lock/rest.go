package lock

import (
	"fmt"
	"time"

	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/nodes/lock"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// holderKnows is the property of lock.HolderKnows.
const holderKnows = "lock.holder-knows"

// sessionsEnd states that the service keeps nothing of clients that are gone. The last ones may have to expire,
// and each election gives them their whole time again; see lockLive.
func sessionsEnd(b *engine.Build, cfg lock.Config) {
	locks := kit.InView("held", "queues")
	kit.ComesToRest(b, kit.RestAfterElections(kit.LockServers)+8*cfg.TTL, func(w *sim.World, id sim.NodeID) string {
		text := locks(w, id)
		if s, keeps := w.Node(id).(*lock.Server); text == "" && keeps && len(s.Sessions()) > 0 {
			return fmt.Sprintf("sessions: %v", s.Sessions())
		}
		return text
	})
}

// lockOutages outlast a request that waits for a lock, and a lease.
func lockOutages(v engine.Values) *run.Outages {
	const patience = 3 * time.Second // the default of lock.Config
	return &run.Outages{
		Types:   []string{"locks/lock.Request", "locks/lock.Reply", "locks/lock.KeepAlive", "locks/lock.Kept", "resource.Write", "resource.Written"},
		Timeout: max(patience+lockClient().Wait.Max(), v.Duration("ttl")),
	}
}

// probeGiveUps counts each way in which clients stop waiting.
func probeGiveUps(b *engine.Build) {
	var n lock.GiveUps
	b.World.AddInvariant(n.Observe())
	b.Probes(func() []run.Mark {
		return []run.Mark{{Name: "release given up", Times: n.Releases}, {Name: "request given up in doubt", Times: n.InDoubt},
			{Name: "request given up without effect", Times: n.Harmless}, {Name: "wait cancelled", Times: n.Waits}, {Name: "session lost", Times: n.Sessions}}
	})
}
