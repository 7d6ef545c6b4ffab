// Package invariant is what must hold for the shards of a store after every event, over a small
// read-only interface of its servers.
//
//	S1 one-owner            no key has two groups that execute commands on it
//	S2 one-owner-per-epoch  a shard has one owner at each epoch, ever
//	S3 handover             a new owner begins with what the old one had when it sealed the shard
//
// What a group holds is what its most advanced member holds. Servers are looked at only when a
// shard has changed hands or shape there; the contents are compared by hashes.
package invariant

import (
	"fmt"
	"strconv"

	"distsim/sim"
)

// host is a server that has members of groups.
type host interface {
	Changes() uint64   // counts the changes of what Members tells
	Members() []Member // of the groups that have one here
}

// Member is what a member of a group holds.
type Member struct {
	Group   int
	Changes uint64 // that it has applied; of two members the one with more is ahead
	Shards  []Shard
}

// Shard is what a group holds of a shard.
type Shard struct {
	ID        int
	From, End string // the first key, and the first one behind it; no End: to the last key
	Epoch     uint64 // the latest that it had in this group
	Serves    bool   // the group executes commands on it
	Sealed    bool   // the group has given it away
	Handed    uint64 // hash of the contents when it was sealed, or first served after a move; 0: neither
}

// All is every invariant, for one world.
func All() []sim.Invariant {
	k := &knowledge{groups: map[int]*holder{}, owners: map[ownership]int{}, sealed: map[ownership]uint64{}}
	var all []sim.Invariant
	for i, j := range judges {
		all = append(all, &check{k, "shard." + j.name, 1 << i, j.judge})
	}
	return all
}

var judges = [...]struct {
	name  string
	judge func(*knowledge, *holder) *sim.Violation
}{
	{"one-owner", (*knowledge).oneOwner},
	{"one-owner-per-epoch", (*knowledge).oneOwnerPerEpoch},
	{"handover", (*knowledge).handover},
}

type check struct {
	*knowledge
	name  string
	bit   uint32
	judge func(*knowledge, *holder) *sim.Violation
}

// Name is the invariant's name.
func (c *check) Name() string { return c.name }

// Check judges the event that touched a node.
func (c *check) Check(w *sim.World, node sim.NodeID) *sim.Violation {
	if !node.IsServer() {
		return nil
	}
	if c.node != node || c.asked&c.bit != 0 {
		c.asked = 0
	}
	if c.asked == 0 {
		c.look(w, node)
	}
	c.asked |= c.bit
	for _, h := range c.changed {
		if v := c.judge(c.knowledge, h); v != nil {
			return v
		}
	}
	return nil
}

// knowledge is what the invariants share.
type knowledge struct {
	node    sim.NodeID // of the event at hand
	asked   uint32     // the invariants that have judged it
	changed []*holder  // groups of which the event shows something new
	seen    []seen     // by server, ordinal − 1
	groups  map[int]*holder
	owners  map[ownership]int
	sealed  map[ownership]uint64 // hash
}

// seen is how much of a server has been looked at.
type seen struct {
	incarnation uint32
	changes     uint64
}

// holder is a group, as its most advanced member shows it.
type holder struct {
	Member
	by sim.NodeID
}

// ownership is of a shard at an epoch.
type ownership struct {
	shard int
	epoch uint64
}

// look finds what an event has made known about the groups.
func (k *knowledge) look(w *sim.World, id sim.NodeID) {
	k.node, k.changed = id, k.changed[:0]
	server, ok := w.Node(id).(host)
	if !ok {
		return
	}
	for len(k.seen) < id.Ordinal() {
		k.seen = append(k.seen, seen{})
	}
	now := seen{w.Incarnation(id), server.Changes()}
	if k.seen[id.Ordinal()-1] == now {
		return
	}
	k.seen[id.Ordinal()-1] = now
	for _, m := range server.Members() {
		if old := k.groups[m.Group]; old == nil || m.Changes > old.Changes {
			k.groups[m.Group] = &holder{m, id}
			k.changed = append(k.changed, k.groups[m.Group])
		}
	}
}

// S1: the ranges that groups serve never overlap.
func (k *knowledge) oneOwner(h *holder) *sim.Violation {
	for group := 1; group <= len(k.groups); group++ {
		other := k.groups[group]
		if other == nil || other == h {
			continue
		}
		for _, a := range h.Shards {
			for _, b := range other.Shards {
				if a.Serves && b.Serves && overlap(a, b) {
					return violation(h, other, "g%d serves shard %d at epoch %d while g%d serves shard %d at epoch %d, which overlaps it",
						h.Group, a.ID, a.Epoch, other.Group, b.ID, b.Epoch).
						Titled("g%d and g%d both own shard %d", min(h.Group, other.Group), max(h.Group, other.Group), a.ID)
				}
			}
		}
	}
	return nil
}

func overlap(a, b Shard) bool {
	return (b.End == "" || a.From < b.End) && (a.End == "" || b.From < a.End)
}

// S2: a shard has one owner at each epoch.
func (k *knowledge) oneOwnerPerEpoch(h *holder) *sim.Violation {
	for _, s := range h.Shards {
		r := ownership{s.ID, s.Epoch}
		owner, owned := k.owners[r]
		switch {
		case !s.Serves:
		case !owned:
			k.owners[r] = h.Group
		case owner != h.Group:
			return violation(h, k.groups[owner], "shard %d has two owners at epoch %d: g%d and g%d", s.ID, s.Epoch, owner, h.Group).
				Titled("shard %d has two owners at epoch %d", s.ID, s.Epoch)
		}
	}
	return nil
}

// S3: what a new owner first serves is what the old one had when it sealed the shard.
func (k *knowledge) handover(h *holder) *sim.Violation {
	for _, s := range h.Shards {
		r := ownership{s.ID, s.Epoch}
		before := ownership{s.ID, s.Epoch - 1}
		if s.Sealed {
			k.sealed[r] = s.Handed
		} else if given, known := k.sealed[before]; s.Handed != 0 && (!known || given != s.Handed) {
			return violation(h, h, "g%d owns shard %d from epoch %d on, but its initial contents differ from those that the previous owner sealed", h.Group, s.ID, s.Epoch).
				Titled("the contents of shard %d changed during its move", s.ID)
		}
	}
	return nil
}

func violation(a, b *holder, format string, args ...any) *sim.Violation {
	v := &sim.Violation{Detail: fmt.Sprintf(format, args...)}
	for _, h := range []*holder{a, b} {
		v.Nodes = append(v.Nodes, h.by)
		v.Fields = append(v.Fields, sim.Place{Node: h.by, Field: "g" + strconv.Itoa(h.Group) + ".shards"})
	}
	return v
}
