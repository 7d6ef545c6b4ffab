package kit

import (
	"fmt"
	"strings"
	"time"

	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/nodes/raft"
	"distsim/nodes/shard"
	"distsim/sim"
)

// RestWithin is how long a healed system without elections may take to come to rest. Lost messages are repeated
// within 600 ms, and a round succeeds with a chance of 0.7 or more, so 50 rounds all fail with one below 1e-20.
const RestWithin = 30 * time.Second

// RestAfterElections is that for Raft groups of a size, which may have to elect leaders first. All servers
// stand for election, as in CutsLive. For more than seven the bound is not derived.
func RestAfterElections(replicas int) time.Duration {
	switch {
	case replicas <= 3:
		return Seconds(300)
	case replicas <= 5:
		return Seconds(1200) + RestWithin
	}
	return Seconds(6000) + RestWithin
}

// ComesToRest states that within the bound, open returns "" for every server. Otherwise it says what that has.
func ComesToRest(b *engine.Build, bound time.Duration, open func(w *sim.World, server sim.NodeID) string) {
	const inFlight = 100 * time.Millisecond // a message that brings work has arrived by then
	b.ComesToRest(run.Rest{Bound: bound, Hold: inFlight, Heartbeat: Heartbeat, Open: func(w *sim.World) error {
		for _, id := range w.Servers() {
			if text := open(w, id); text != "" {
				return fmt.Errorf("%v still has %s", id, text)
			}
		}
		return nil
	}})
}

// Heartbeat reports the messages that idle Raft groups and an idle directory of shards send too.
func Heartbeat(m sim.Message) bool {
	switch m.(type) {
	case *raft.Append, *raft.AppendReply, *shard.Map:
		return true
	}
	return false
}

// InView lists those of the named fields of a server's view that are not empty; for ComesToRest.
func InView(fields ...string) func(w *sim.World, server sim.NodeID) string {
	return func(w *sim.World, id sim.NodeID) string {
		var all []string
		for _, name := range fields {
			if text := w.PeekAt(id, name).Text; text != "" {
				all = append(all, name+": "+text)
			}
		}
		return strings.Join(all, "; ")
	}
}

// MayNotRest declares that a scenario which is broken on purpose may violate comes-to-rest, and any other
// properties given, beside those that it is about.
func MayNotRest(s *engine.Scenario, others ...string) *engine.Scenario {
	declare := s.Declare
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declare(v)
		for _, name := range append([]string{run.RestProperty}, others...) {
			d.Properties = append(d.Properties, engine.Declared{Property: name, Promise: engine.Open})
		}
		return d
	}
	return s
}
