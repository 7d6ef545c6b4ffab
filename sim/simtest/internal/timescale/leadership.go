package timescale

import (
	"slices"

	"distsim/internal/plan/leading"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// leadership is the signs of a leader in the latest run that it has watched.
type leadership struct {
	groups   *leading.Groups
	hasRole  map[sim.NodeID]bool // the servers that have shown a leader's role
	commands map[link]bool       // has the links on which a server has sent in a leader's role
	asks     map[link]bool       // has the links with requests within a program; true: also after the end of the clients
}

// A link leads from one server to another.
type link struct{ from, to sim.NodeID }

func (l *leadership) watch(w *sim.World) {
	*l = leadership{groups: leading.Watch(w), hasRole: map[sim.NodeID]bool{}, commands: map[link]bool{}, asks: map[link]bool{}}
	w.AddInvariant(sim.ObserveSends(l.sent))
}

func (l *leadership) sent(w *sim.World, from, to sim.NodeID, m sim.Message) {
	if !from.IsServer() || !to.IsServer() || from == to {
		return
	}
	if leading.ShowsLeader(w, from) {
		l.hasRole[from] = true
		l.commands[link{from, to}] = true
	}
	if leading.IsRequest(m) && leading.AreTwins(w, from, to) {
		l.asks[link{from, to}] = w.Invoked() > 0 && w.ClientsDone()
	}
}

// isLed reports whether a server has led or coordinated another, perhaps only through a store.
func (l *leadership) isLed() bool { return len(l.groups.Members()) > 0 }

// isElected reports whether three servers or more seem to elect their leader. Unless the test or a role says so, the sign is a replica that
// sends two others heartbeats, or has requests both to and from them. A gateway does neither.
func (l *leadership) isElected(w *sim.World, replicas bool) bool {
	if settings.Of(w).Elects {
		return w.ServerCount() >= 3
	}
	isPeer := func(from, to sim.NodeID) bool {
		if l.hasRole[from] || l.hasRole[to] {
			return l.commands[link{from, to}] && l.groups.Leads(from, to) && !l.groups.Coordinates(from)
		}
		whileIdle, asks := l.asks[link{from, to}]
		_, isAsked := l.asks[link{to, from}]
		return replicas && (whileIdle || asks && isAsked)
	}
	return slices.ContainsFunc(w.Servers(), func(from sim.NodeID) bool {
		peers := slices.DeleteFunc(w.Servers(), func(to sim.NodeID) bool { return !isPeer(from, to) })
		return len(peers) >= 2
	})
}
