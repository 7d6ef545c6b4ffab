package outage

import (
	"slices"

	"distsim/faults"
	"distsim/internal/kernel"
	"distsim/sim"
)

// Needs says which servers are enough for service.
type Needs struct {
	Groups  []faults.Group // so many of each, as for the liveness check
	Regions []string       // or all servers outside one of these

	Experiment bool         // the test is there to measure its outages
	Guessed    bool         // Groups is a majority only because the test does not say what it needs
	Scripted   bool         // the test lists its faults
	Protected  []sim.NodeID // the service cannot do without these
}

// Since is from when on an outage of a service that needs all its nodes counts, or sim.Never while some fault is in force.
func Since(w *sim.World) sim.Time {
	servers := w.Servers()
	all := Needs{Groups: faults.AnyOf(len(servers))}
	if len(all.serving(w)) == 0 || slices.ContainsFunc(w.Clients(), func(id sim.NodeID) bool { return !reaches(w, id, servers) }) {
		return sim.Never
	}
	return sim.Time(w.Internals().FaultsChanged())
}

// serving lists the sides of the network that should serve now.
func (n Needs) serving(w *sim.World) [][]sim.NodeID {
	return slices.DeleteFunc(sides(w), func(side []sim.NodeID) bool { return !n.allow(w, side) })
}

func (n Needs) allow(w *sim.World, servers []sim.NodeID) bool {
	return n.enough(servers) || n.lostRegion(w, servers) != ""
}

// sides groups the healthy servers that are connected. There is no side while a server or a link between two is impaired.
func sides(w *sim.World) (sides [][]sim.NodeID) {
	for _, id := range w.Servers() {
		switch w.Internals().Condition(uint32(id)) {
		case kernel.Impaired:
			return nil
		case kernel.Out:
			continue
		}
		own := -1
		for i, side := range sides {
			switch c := linksTo(w, id, side); {
			case c == kernel.Impaired || c == kernel.Healthy && own >= 0:
				return nil
			case c == kernel.Healthy:
				own = i
			}
		}
		if own < 0 {
			own, sides = len(sides), append(sides, nil)
		}
		sides[own] = append(sides[own], id)
	}
	return sides
}

// linksTo is the condition of all links between a node and some others, in both directions. If they differ, it is Impaired.
func linksTo(w *sim.World, id sim.NodeID, others []sim.NodeID) kernel.Condition {
	k := w.Internals()
	first := k.Link(uint32(id), uint32(others[0]))
	for _, other := range others {
		if k.Link(uint32(id), uint32(other)) != first || k.Link(uint32(other), uint32(id)) != first {
			return kernel.Impaired
		}
	}
	return first
}

func reaches(w *sim.World, client sim.NodeID, servers []sim.NodeID) bool {
	return slices.Contains(w.Clients(), client) && w.Internals().Condition(uint32(client)) == kernel.Healthy && linksTo(w, client, servers) == kernel.Healthy
}

// enough reports whether some servers fill all groups. A server counts for one group only.
func (n Needs) enough(servers []sim.NodeID) bool {
	rest := slices.Clone(servers)
	for _, g := range n.Groups {
		wanted := g.Well
		rest = slices.DeleteFunc(rest, func(id sim.NodeID) bool {
			takes := wanted > 0 && (g.Members == nil || slices.Contains(g.Members, id))
			if takes {
				wanted--
			}
			return takes
		})
		if wanted > 0 {
			return false
		}
	}
	return true
}

// lostRegion is the one of Regions that has all servers but some, or "".
func (n Needs) lostRegion(w *sim.World, some []sim.NodeID) string {
	for _, name := range n.Regions {
		if !slices.ContainsFunc(w.Servers(), func(id sim.NodeID) bool { return w.Trace().Regions[id] != name && !slices.Contains(some, id) }) {
			return name
		}
	}
	return ""
}
