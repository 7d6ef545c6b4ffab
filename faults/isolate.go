package faults

import (
	"slices"

	"distsim/sim"
)

// Isolate cuts a target off from all other servers, in both directions. All clients still
// reach it, so a deposed leader can reply to them; with Clients they are cut off too.
//
// Messages in flight across the partition are lost if they would arrive during the fault.
// Healing lets new messages through.
type Isolate struct {
	Target  Target
	Clients bool
}

func (Isolate) Kind() Kind       { return "isolate" }
func (f Isolate) String() string { return spell(f) }
func (f Isolate) tells() string {
	other := either(f.Clients || slices.ContainsFunc(f.Target.Known(), sim.NodeID.IsServer), "other ", "")
	return subject(f.Target, " is", " are") + " isolated from the " + other + either(f.Clients, "nodes", "servers")
}

func (f Isolate) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Flag("clients", &f.Clients)
	return f
}

func (f Isolate) validate() error { return f.Target.required() }

func (f Isolate) blocked(s *arena) error {
	if len(others(s.world, f.Target.Known(), f.Clients)) == 0 {
		return reason{text: "there is no other server to isolate it from"}
	}
	return nil
}

func (f Isolate) apply(s *arena) func() {
	victims := f.Target.Known()
	if f.Target.Who == Region {
		elsewhere := func(id sim.NodeID) bool { return s.world.Trace().Regions[id] != f.Target.Region }
		victims = slices.Concat(victims, slices.DeleteFunc(s.world.Clients(), elsewhere))
	}
	rest := others(s.world, victims, f.Clients)
	return s.world.Disturb(sim.LinkRule{Groups: [][]sim.NodeID{victims, rest}, Cut: true, Hit: s.hit()})
}

func (Isolate) within(Model) error { return nil }

func (f Isolate) weaker() []Fault {
	if !f.Clients {
		return nil
	}
	f.Clients = false
	return []Fault{f}
}

// draw isolates the leader three times in five.
func (Isolate) draw(d *dice) Fault {
	return Isolate{Target: d.aim(6, 0), Clients: d.countdown("clients", 4) == 0}
}
