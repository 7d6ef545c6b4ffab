package raftmirror

import (
	"fmt"
	"time"

	"distsim/internal/evidence"
	"distsim/sim"
)

// A leader has a short reign if the next one is elected within so many election timeouts. A rival can depose a new
// leader of a correct group. If that happens to one leader in three, so many short reigns in a row have a probability below 1e-9.
const (
	shortReign  = 5
	shortReigns = 20
)

// KeepsLeader returns the invariant keeps-leader: a healthy group whose messages all arrive does not elect one leader
// after the other. Add it after those of Invariants.
func (g *Group) KeepsLeader(servers []sim.NodeID, timeout time.Duration) sim.Invariant {
	return &keepsLeader{group: g, servers: servers, short: sim.Time(shortReign * timeout)}
}

type keepsLeader struct {
	group   *Group
	servers []sim.NodeID
	short   sim.Time

	elected      int      // of the group, as of the last check
	latest       sim.Time // the time of that election
	streak       int      // short reigns in a row
	streakedFrom sim.Time
}

func (*keepsLeader) Name() string { return "keeps-leader" }

func (k *keepsLeader) Check(w *sim.World, id sim.NodeID) *sim.Violation {
	if k.elected == k.group.elected {
		return nil
	}
	calmSince := w.HealthySince(k.servers...)
	for _, server := range k.servers {
		calmSince = max(calmSince, sim.Time(w.Internals().LastMissed(uint32(server))))
	}
	k.streak++
	if k.elected == 0 || calmSince > k.latest || w.Now()-k.latest > k.short {
		k.streak, k.streakedFrom = 0, w.Now()
	}
	k.elected, k.latest = k.group.elected, w.Now()
	if k.streak < shortReigns {
		return nil
	}
	const headline = "livelock: a healthy cluster elects one leader after another"
	return &sim.Violation{
		Stalled: true, Nodes: []sim.NodeID{id}, Headline: headline, Evidence: evidence.Symptomf(headline),
		Detail: fmt.Sprintf("livelock: %d leaders in a row were deposed in %v, without a fault or a lost message; "+
			"a new leader must send heartbeats, and they must postpone elections", k.streak, time.Duration(w.Now()-k.streakedFrom).Round(time.Millisecond)),
	}
}

// commitTimeouts is how many election timeouts a follower may take to learn of a commit. It allows for a long backoff.
const commitTimeouts = 100

// FollowersCommit returns the invariant followers-commit: the commit index of a healthy follower does not stay behind
// that of its leader.
func FollowersCommit(timeout time.Duration, read func(*sim.World, sim.NodeID) (sim.Replica, bool)) sim.Invariant {
	return sim.AssertCatchUp("followers-commit", commitTimeouts*timeout, sim.ReplicaGroup{Name: "commit index", Field: "commit", Read: read})
}
