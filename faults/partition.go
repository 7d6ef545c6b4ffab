package faults

import (
	"fmt"
	"slices"

	"distsim/sim"
)

// Partition cuts the links between groups of nodes, in both directions. Groups lists
// them; nodes in no group keep all their links, so [[n1], [n2]] cuts one link. With a
// Target instead, such as a minority that contains the leader, the target is one side and
// all other servers are the other; clients then reach both sides.
//
// Messages sent across the partition are lost. So are those in flight that would arrive during
// the partition, and a FIFO stream breaks. Healing lets new messages through; lost ones
// do not come back.
type Partition struct {
	Groups [][]sim.NodeID
	Target Target
}

func (Partition) Kind() Kind       { return "partition" }
func (f Partition) String() string { return spell(f) }

// tellsAmong names the shape of the partition in a world with these servers.
func (f Partition) tellsAmong(servers []sim.NodeID) string {
	groups := f.Groups
	if groups == nil {
		groups = [][]sim.NodeID{f.Target.Known(), without(servers, f.Target.Known())}
	}
	switch all := slices.Concat(groups...); {
	case len(groups) > 2:
		return fmt.Sprintf("the network splits into %d groups", len(groups))
	case len(all) == 2:
		return people(all) + " cannot reach each other"
	case len(without(servers, all)) > 0:
		return "a partial partition separates two groups"
	}
	return "the network splits in two"
}

func (f Partition) visit(v fieldVisitor) Fault {
	v.Groups("groups", &f.Groups)
	v.Target(&f.Target)
	return f
}

func (f Partition) validate() error {
	if f.Groups == nil {
		if f.Target.None() {
			return missing("groups", "the groups to separate, such as [[n1, n2], [n3]]; or give a target")
		}
		return f.Target.Check()
	}
	if !f.Target.None() {
		return wrong("groups", "groups and target are both set; keep one")
	}
	if len(f.Groups) < 2 {
		return wrong("groups", "a partition needs two groups or more")
	}
	var all []sim.NodeID
	for _, g := range f.Groups {
		if len(g) == 0 {
			return wrong("groups", "a group of a partition is empty")
		}
		all = append(all, g...)
	}
	return distinct("groups", all)
}

func (f Partition) blocked(s *arena) error {
	if f.Groups == nil && len(others(s.world, f.Target.Known(), false)) == 0 {
		return reason{text: "there is no other server to partition it from"}
	}
	return nil
}

func (f Partition) apply(s *arena) func() {
	groups := f.Groups
	if groups == nil {
		side := f.Target.Known()
		groups = [][]sim.NodeID{side, others(s.world, side, false)}
	}
	return s.world.Disturb(sim.LinkRule{Groups: groups, Cut: true, Hit: s.hit()})
}

func (Partition) servers() int       { return 2 }
func (Partition) serversOnly()       {}
func (Partition) within(Model) error { return nil }
func (Partition) weaker() []Fault    { return nil }

// draw aims half of the partitions at the leader, most of those with a minority
// on its side, and else splits the servers at random; one in five of the random
// ones leaves a machine that reaches both sides.
func (Partition) draw(d *dice) Fault {
	switch shape := d.countdown("shape", 10); {
	case shape < 4:
		return Partition{Target: Target{Who: Minority, With: Leader}}
	case shape < 5:
		return Partition{Target: Target{Who: Majority, With: Leader}}
	}
	servers := d.shuffled("order", d.servers)
	if len(servers) > 2 && d.countdown("bridge", 5) == 0 {
		servers = servers[1:]
	}
	if len(servers) < 2 {
		return nil
	}
	cut := 1 + int(d.below("cut", int64(len(servers)-1)))
	return Partition{Groups: [][]sim.NodeID{sorted(servers[:cut]), sorted(servers[cut:])}}
}
