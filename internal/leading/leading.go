// Package leading tells the leader of a group of servers from a server that only has a leader's role, as a database
// without replicas does.
package leading

import (
	"slices"
	"strings"

	"distsim/sim"
	"distsim/sim/role"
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
	twins := slices.DeleteFunc(g.w.Servers(), func(id sim.NodeID) bool { return !AreTwins(g.w, id, other) })
	hasOwnGroup := len(twins) > 1 && slices.ContainsFunc(twins, g.hasLed)
	return follows && !hasOwnGroup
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

// sent finds the followers of a program that announces only its leaders.
func (g *Groups) sent(w *sim.World, from, to sim.NodeID, _ sim.Message) {
	if !to.IsServer() || g.past.Of(to).follower || !AreTwins(w, from, to) {
		return
	}
	if ShowsLeader(w, from) && !ShowsLeader(w, to) {
		all := *g.past.Of(to)
		all.follower = true
		g.update(to, all)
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

// AreTwins reports whether two nodes are guests that run the same program.
func AreTwins(w *sim.World, a, b sim.NodeID) bool {
	first, second := w.Internals().Guest(uint32(a)), w.Internals().Guest(uint32(b))
	if first == nil || second == nil {
		return false
	}
	p, q := &first.Programs[0], &second.Programs[0]
	return p.Digest == q.Digest && (p.Native || p.Name == q.Name) // the Funcs of a test share an executable
}
