package faults

import (
	"fmt"

	"distsim/sim"
)

// Bridge splits the other servers into two halves that only its target reaches: both
// halves see the bridge, and neither sees the other (Jepsen's bridge). The servers are
// split by name, and the first half is rounded down. Clients reach all servers.
//
// Messages in flight between the halves are lost if they would arrive during the fault.
// Healing lets new ones through.
type Bridge struct {
	Target Target
}

func (Bridge) Kind() Kind       { return "bridge" }
func (f Bridge) String() string { return spell(f) }
func (f Bridge) tells() string {
	return "only " + people(f.Target.Known()) + verb(f.Target, " reaches", " reach") + " both halves of the servers"
}

func (f Bridge) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	return f
}

func (f Bridge) validate() error { return f.Target.required() }

func (f Bridge) blocked(s *arena) error {
	if rest := others(s.world, f.Target.Known(), false); len(rest) < 2 {
		return reason{text: fmt.Sprintf("%d other servers cannot form two halves", len(rest))}
	}
	return nil
}

func (f Bridge) apply(s *arena) func() {
	rest := others(s.world, f.Target.Known(), false)
	half := len(rest) / 2
	return s.world.Disturb(sim.LinkRule{Groups: [][]sim.NodeID{rest[:half], rest[half:]}, Cut: true, Hit: s.hit()})
}

func (Bridge) servers() int       { return 3 }
func (Bridge) serversOnly()       {}
func (Bridge) within(Model) error { return nil }
func (Bridge) weaker() []Fault    { return nil }

// draw makes the leader the bridge three times in five.
func (Bridge) draw(d *dice) Fault { return Bridge{Target: d.aim(6, 0)} }
