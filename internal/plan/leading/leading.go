// Package leading tells the leader of a group of servers from a server that only has a leader's role, as a database
// without replicas does.
package leading

import (
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/kernel/role"
	"distsim/sim"
)

// Groups judges by all roles that the servers have shown so far. The roles of one instant would mislead: a server shows
// none while it is down, and a group has no leader during an election.
type Groups struct {
	w       *sim.World
	past    sim.PerNode[roles]
	members []sim.NodeID
}

// roles are those that a server has had.
type roles struct{ leader, follower, coordinator bool }

// Watch observes a world from now on.
func Watch(w *sim.World) *Groups {
	g := &Groups{w: w}
	for _, id := range w.Servers() {
		g.stepped(w, id)
	}
	w.AddInvariant(sim.ObserveSends(g.sent), sim.Observe(g.stepped))
	return g
}

// Members lists the coordinators, the servers that lead another, and those others.
func (g *Groups) Members() []sim.NodeID { return g.members }

// Leads reports whether a server has had a leader's role, and another belongs to its group. One with the same program does
// unless it has only ever led. One with another program does if it has followed, and its own program has no group.
func (g *Groups) Leads(leader, other sim.NodeID) bool {
	if leader == other || !g.hasLed(leader) {
		return false
	}
	follows := g.past.Of(other).follower
	if AreTwins(g.w, leader, other) {
		return follows || !g.hasLed(other)
	}
	alike := slices.DeleteFunc(g.w.Servers(), func(id sim.NodeID) bool { return !g.areAlike(id, other) })
	hasOwnGroup := len(alike) > 1 && slices.ContainsFunc(alike, g.hasLed) && !slices.Contains(alike, leader)
	return follows && !hasOwnGroup
}

// areAlike takes all handlers for one program.
func (g *Groups) areAlike(a, b sim.NodeID) bool {
	isHandler := func(id sim.NodeID) bool { return g.w.Internals().Guest(uint32(id)) == nil }
	return AreTwins(g.w, a, b) || isHandler(a) && isHandler(b)
}

func (g *Groups) hasLed(id sim.NodeID) bool { return g.past.Of(id).leader }

func (g *Groups) stepped(w *sim.World, id sim.NodeID) {
	if !id.IsServer() {
		return
	}
	shown, all := w.PeekAt(id, "role").Text, *g.past.Of(id)
	switch role.Of(shown) {
	case role.Leader:
		all.leader = true
		all.coordinator = all.coordinator || strings.EqualFold(shown, "coordinator")
	case role.Follower, role.Standby, role.Candidate, role.PreCandidate:
		all.follower = true
	default:
		all.follower = all.follower || shown == "sentinel"
	}
	g.update(id, all)
}

// sent finds the followers of a program that announces only its leaders: they hear from the leader, or send requests,
// as to a store that holds the lock. A second database that is booting does neither.
func (g *Groups) sent(_ *sim.World, from, to sim.NodeID, m sim.Message) {
	g.follow(to, from)
	if from.IsServer() && IsRequest(m) {
		for _, leader := range g.w.Servers() {
			g.follow(from, leader)
		}
	}
}

// follow makes a server a follower if it does not lead now, and its twin does.
func (g *Groups) follow(id, leader sim.NodeID) {
	if !id.IsServer() || g.past.Of(id).follower || !AreTwins(g.w, id, leader) {
		return
	}
	if ShowsLeader(g.w, leader) && !ShowsLeader(g.w, id) {
		all := *g.past.Of(id)
		all.follower = true
		g.update(id, all)
	}
}

func (g *Groups) update(id sim.NodeID, all roles) {
	if all == *g.past.Of(id) {
		return
	}
	*g.past.Of(id) = all
	g.members = slices.DeleteFunc(g.w.Servers(), g.isAlone)
}

func (g *Groups) isAlone(id sim.NodeID) bool {
	isInGroup := func(other sim.NodeID) bool { return g.Leads(id, other) || g.Leads(other, id) }
	return !g.Coordinates(id) && !slices.ContainsFunc(g.w.Servers(), isInGroup)
}

// Coordinates reports whether a server has had the role of a coordinator, which leads servers that show no role.
func (g *Groups) Coordinates(id sim.NodeID) bool { return g.past.Of(id).coordinator }

// ShowsLeader reports whether a server has a leader's role now.
func ShowsLeader(w *sim.World, id sim.NodeID) bool {
	return role.Of(w.PeekAt(id, "role").Text) == role.Leader
}

// IsRequest reports whether a message is data from the side that has opened a TCP connection.
func IsRequest(m sim.Message) bool {
	segment, ok := m.(guests.Segment)
	if !ok || len(segment.NewData()) == 0 {
		return false
	}
	source, _ := segment.Ends()
	return source%2 == 1
}

// AreTwins reports whether two nodes are guests that run the same program.
func AreTwins(w *sim.World, a, b sim.NodeID) bool {
	first, second := w.Internals().Guest(uint32(a)), w.Internals().Guest(uint32(b))
	if first == nil || second == nil {
		return false
	}
	p, q := &first.Programs[0], &second.Programs[0]
	return p.Digest == q.Digest && (p.Native || p.Name == q.Name) // the Funcs of a test share an executable
}
