package lock

import (
	"errors"
	"time"

	"distsim/nodes/raft"
	"distsim/sim"
)

// sessionUser is a node that has a Session, as KeepsSessions sees it.
type sessionUser interface {
	SessionsLost() int // Session.Lost
}

// Lost counts the sessions that ended after their lease had begun, although the user did not close them.
func (s *Session) Lost() int { return s.lost }

// shortestKept is the shortest lease that leaves time to repeat a renewal's round of heartbeats three
// times, with Raft's default timing and a latency of up to 10ms.
const shortestKept = 350 * time.Millisecond

// KeepsSessions returns the invariant lock.healthy-keeps-session, for one world: a user loses no session,
// and so no lock, when it and all servers have been healthy, under one leader, for twice the TTL. It
// returns none if leases are so short that a few lost heartbeats end them.
func (c Config) KeepsSessions() []sim.Invariant {
	if c = c.complete(); c.View() < shortestKept {
		return nil
	}
	k := &sessionsKept{after: 2 * c.TTL}
	return []sim.Invariant{sim.AssertHealthy("lock.healthy-keeps-session", k.after, k.check)}
}

type sessionsKept struct {
	after   time.Duration
	leaders sim.PerNode[reign]
	settled sim.Time // when a server last had no leader, or a new one
	lost    sim.PerNode[int]
}

// replica is a Server, or a node that embeds one.
type replica interface {
	leader() (sim.NodeID, raft.Term)
}

type reign struct {
	leader sim.NodeID
	term   raft.Term
}

var errSessionLost = errors.New("it lost its session and its locks")

func (k *sessionsKept) check(w *sim.World, id sim.NodeID) error {
	switch node := w.Node(id).(type) {
	case replica:
		known := k.leaders.Of(id)
		if leader, term := node.leader(); leader == 0 || *known != (reign{leader, term}) {
			*known, k.settled = reign{leader, term}, w.Now()
		}
	case sessionUser:
		before := k.lost.Of(id)
		grown := node.SessionsLost() > *before
		if *before = node.SessionsLost(); grown && w.Now()-k.settled >= sim.Time(k.after) {
			return errSessionLost
		}
	}
	return nil
}
