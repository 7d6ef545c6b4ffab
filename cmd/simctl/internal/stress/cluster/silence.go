package cluster

import (
	"fmt"
	"slices"
	"time"
)

// A silence is a time in which a leader has had no open call.
type silence struct {
	server        *server
	term          int
	since, length time.Duration
}

// missedHeartbeats is more than two of the course's heartbeat intervals.
const missedHeartbeats = 250 * time.Millisecond

// noteSilence takes the time for which a server has been silent. That of a leader counts if it is long, or if a peer
// has begun a later term.
func (r *Run) noteSilence(s *server, length time.Duration) {
	if s.down || !s.state.leads || s.group == nil || len(s.group.members) == 1 {
		return
	}
	length = min(length, r.now.at-s.elected)
	deposed := slices.ContainsFunc(s.group.running(), func(peer *server) bool { return peer.state.term > s.state.term })
	if length >= longSilence || deposed && length >= missedHeartbeats {
		r.silences = append(r.silences, silence{s, s.state.term, r.now.at - length, length})
	}
}

// HadSilentLeader needs no details of the run. With them, the notes of the report name that leader.
func (r *Run) HadSilentLeader() bool { return len(r.silences) > 0 }

func (x silence) String() string {
	return fmt.Sprintf("%s, the leader of term %d, sent nothing for %s, from %s on", x.server.name, x.term, seconds(x.length), seconds(x.since))
}
