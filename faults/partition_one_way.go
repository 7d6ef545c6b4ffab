package faults

import (
	"slices"

	"distsim/sim"
)

// PartitionOneWay cuts links in one direction: what the target sends (Way: Out) or what
// it receives (Way: In). So a node can still receive but not send, or the reverse. By
// default the links to all other servers are cut and clients are not affected; Peers
// names other nodes instead.
//
// Messages in flight in that direction are lost if they would arrive during the fault.
// Healing lets new messages through.
type PartitionOneWay struct {
	Scope
}

func (PartitionOneWay) Kind() Kind       { return "partition_one_way" }
func (f PartitionOneWay) String() string { return spell(f) }
func (f PartitionOneWay) tells() string {
	servers := either(slices.ContainsFunc(f.Target.Known(), sim.NodeID.IsServer), "the other servers", "the servers")
	peers := either(f.Peers == nil, servers, people(f.Peers))
	return people(f.Target.Known()) + either(f.Way == In, " cannot receive from ", " cannot send to ") + peers
}

func (f PartitionOneWay) visit(v fieldVisitor) Fault {
	f.Scope.fields(v)
	return f
}

func (PartitionOneWay) otherwise(field string) string {
	return map[string]string{"peers": "all other servers"}[field]
}

func (f PartitionOneWay) validate() error {
	if f.Way == "" {
		return missing("way", Out+" drops what the target sends, "+In+" what it receives")
	}
	return firstError(f.Target.required(), f.Scope.check())
}

func (f PartitionOneWay) blocked(s *arena) error {
	if f.Peers == nil && len(others(s.world, f.Target.Known(), false)) == 0 {
		return reason{text: "there is no other server to partition it from"}
	}
	return nil
}

func (f PartitionOneWay) apply(s *arena) func() {
	if f.Peers == nil {
		f.Peers = others(s.world, f.Target.Known(), false)
	}
	return f.disturb(s, sim.LinkRule{Cut: true})
}

func (PartitionOneWay) servers() int       { return 2 }
func (PartitionOneWay) within(Model) error { return nil }
func (PartitionOneWay) weaker() []Fault    { return nil }

func (PartitionOneWay) draw(d *dice) Fault {
	f := PartitionOneWay{Scope{Target: d.aim(6, 0), Way: Out}}
	if d.below("way", 2) == 0 {
		f.Way = In
	}
	return f
}
