package faults

import (
	"fmt"
	"slices"

	"distsim/sim"
)

// MajoritiesRing arranges the servers in a ring. Each reaches just enough neighbours on both sides to
// see a majority, and no two see the same majority (Jepsen's majorities-ring). Order is the ring; by
// default the servers are in the order of their names. Clients reach all servers.
//
// The fault needs at least four servers, because each of three sees all others.
//
// Messages in flight over a cut link are lost if they would arrive during the fault.
// Healing lets new ones through.
type MajoritiesRing struct {
	Order []sim.NodeID
}

func (MajoritiesRing) Kind() Kind       { return "majorities_ring" }
func (f MajoritiesRing) String() string { return spell(f) }
func (MajoritiesRing) tells() string {
	return "a ring partition gives each member a different majority"
}

func (f MajoritiesRing) visit(v fieldVisitor) Fault {
	v.Nodes("order", &f.Order)
	return f
}

func (MajoritiesRing) otherwise(field string) string {
	return map[string]string{"order": "in order of name"}[field]
}

func (f MajoritiesRing) validate() error {
	if n := len(f.Order); n > 0 && n < 4 {
		return outside("order", listText(f.Order), "four servers or more: in a ring of %d every server reaches all others", n)
	}
	return distinct("order", f.Order)
}

func (f MajoritiesRing) circle(s *arena) []sim.NodeID {
	if f.Order == nil {
		return s.world.Servers()
	}
	return f.Order
}

func (f MajoritiesRing) blocked(s *arena) error {
	if n := len(f.circle(s)); n < 4 {
		return reason{text: fmt.Sprintf("in a ring of %d every server reaches all others", n)}
	}
	return nil
}

func (f MajoritiesRing) apply(s *arena) func() {
	ring := f.circle(s)
	n := len(ring)
	reach := (n/2 + 1) / 2 // neighbours on each side: with oneself at least n/2 + 1
	var ends []func()
	for i, id := range ring {
		seen := []sim.NodeID{id}
		for step := 1; step <= reach; step++ {
			seen = append(seen, ring[(i+step)%n], ring[(i+n-step)%n])
		}
		if unseen := without(ring, seen); len(unseen) > 0 {
			slices.Sort(unseen)
			ends = append(ends, s.world.Disturb(sim.LinkRule{From: []sim.NodeID{id}, To: unseen, Cut: true, Hit: s.hit()}))
		}
	}
	return inTurn(ends)
}

// inTurn calls all of some functions.
func inTurn(fs []func()) func() {
	return func() {
		for _, f := range fs {
			f()
		}
	}
}

func (MajoritiesRing) servers() int       { return 4 }
func (MajoritiesRing) serversOnly()       {}
func (MajoritiesRing) within(Model) error { return nil }

func (f MajoritiesRing) weaker() []Fault {
	if f.Order == nil {
		return nil
	}
	return []Fault{MajoritiesRing{}}
}

func (MajoritiesRing) draw(d *dice) Fault {
	if len(d.servers) < 4 {
		return nil
	}
	return MajoritiesRing{d.shuffled("order", d.servers)}
}
