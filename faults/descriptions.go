package faults

import (
	"slices"
	"strings"

	"distsim/internal/text/english"
	"distsim/sim"
)

// teller is a fault that says in plain words what happens when it strikes, its targets
// being known. Every kind but Partition is one; package story begins sentences with it.
type teller interface{ tells() string }

// told is a fault in plain words.
func told(f Fault, w *sim.World) string {
	if p, ok := f.(Partition); ok {
		return p.tellsAmong(w.Servers())
	}
	if s, ok := f.(Stall); ok {
		return s.tellsIn(w)
	}
	if t, ok := f.(Terminate); ok {
		return t.tellsIn(w)
	}
	if t, ok := f.(teller); ok {
		return t.tells()
	}
	return strings.ReplaceAll(string(f.Kind()), "_", " ")
}

// people lists machines as a sentence does: n1, n2 and n3.
func people(ids []sim.NodeID) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = id.String()
	}
	return english.And(names)
}

// subject names a target at the beginning of a sentence, with the verb for one or for many.
func subject(t Target, one, many string) string {
	if t.Who == Region {
		return "the region " + t.Region + " with " + people(t.Known()) + one
	}
	return people(t.Known()) + verb(t, one, many)
}

// verb agrees with a target.
func verb(t Target, one, many string) string { return english.Agree(len(t.Known()), one, many) }

// clocks begins a sentence on the clocks of a target, with the verb for one or for many.
func clocks(which string, t Target, one, many string) string {
	return which + verb(t, " clock of ", " clocks of ") + people(t.Known()) + " " + verb(t, one, many)
}

// ends names one end of some links, if it is not all machines.
func ends(which string, ids []sim.NodeID) string {
	if len(ids) == 0 {
		return ""
	}
	return which + people(ids) + " "
}

// links are those of the scope.
func (c Scope) links() string {
	if c.Target.None() {
		return "all links"
	}
	return "the links " + c.between()
}

// between names the ends of the scope's links.
func (c Scope) between() string {
	target := people(c.Target.Known())
	switch {
	case c.Way == In:
		return ends("from ", c.Peers) + "to " + target
	case c.Way == Out:
		return strings.TrimSpace("from " + target + " " + ends("to ", c.Peers))
	case len(c.Peers) > 0 && slices.Equal(c.Peers, c.Target.Known()):
		return "between " + target
	case len(c.Peers) > 0:
		return "between " + target + either(len(c.Peers)+len(c.Target.Known()) > 2, " on one side and ", " and ") + people(c.Peers)
	}
	return "of " + target
}

// disks are those of the storage.
func (f Storage) disks() string { return "the disk of " + people(f.Target.Known()) }
