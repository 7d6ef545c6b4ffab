package reduce

import (
	"cmp"
	"math/bits"
	"slices"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// A repertoire is what a grower draws its faults from.
type repertoire struct {
	all, crashes    []template
	byKind          [][]template
	rare            [][]template  // the crashes that have met unsynced writes, by their mark
	reveals         bool          // the last crash came shortly before the violation, so it may only have shown earlier damage
	elects          bool          // a leader has taken over within the last timeouts before the violation
	messages        []string      // the types that servers have received
	inside, outside []faults.Kind // of the runs with a single fault, by whether the model allows them
}

func (r *repertoire) noteModel(f faults.Fault, inside bool) {
	if !inside {
		r.outside = append(r.outside, f.Kind())
	} else if !slices.Contains(r.inside, f.Kind()) {
		r.inside = append(r.inside, f.Kind())
	}
}

// isRefused reports whether the model seems to lack the kind of a fault. One refusal may be only for its target or length.
func (r *repertoire) isRefused(f faults.Fault) bool {
	i := slices.Index(r.outside, f.Kind())
	return i >= 0 && slices.Contains(r.outside[i+1:], f.Kind()) && !slices.Contains(r.inside, f.Kind())
}

// learn fills the repertoire from a failing plan and the points of its run.
func (g *grower) learn(plan faults.Plan, points []point, violated sim.Time) {
	for _, p := range points {
		if p.event == sim.KindDeliver && !slices.Contains(g.messages, p.name) {
			g.messages = append(g.messages, p.name)
		}
		g.elects = g.elects || p.elected && p.at <= violated && violated-p.at < sim.Time(3*g.unit)
	}
	for _, e := range plan.Faults {
		if e.At > violated || e.Fault.Kind() == "pause" && len(plan.Overrides) > 0 { // the pauses of a schedule mean nothing elsewhere
			continue
		}
		m := templateOf(e, points)
		g.all, g.byKind = append(g.all, m), sorted(g.byKind, m, func(m template) faults.Kind { return m.Fault.Kind() })
		if e.Fault.Kind() != "crash" {
			continue
		}
		g.crashes, g.reveals = append(g.crashes, m), violated-e.At < sim.Time(2*g.unit)
		if m.dirty {
			g.rare = sorted(g.rare, m, func(m template) string { return m.mark })
		}
	}
}

// draw chooses the next fault, which is nil if there is none. The last ones of the failing run are the likeliest.
func (g *grower) draw() template {
	recent := func(list []template) template {
		back := 0
		for g.below(3) > 0 {
			back++
		}
		return list[len(list)-1-back%len(list)]
	}
	n := g.below(10)
	switch {
	case n < 2 && len(g.crashes) > 0:
		return recent(g.crashes)
	case n/2 == 1 && len(g.rare) > 0:
		return pick(g, pick(g, g.rare))
	case n >= 6 || len(g.all) == 0:
		if m := g.stock(); m.Fault != nil || len(g.all) == 0 {
			return m
		}
	}
	m := recent(g.all)
	if g.below(2) == 0 { // the damage may be old, and of a rare kind
		m = pick(g, pick(g, g.byKind))
	}
	if m.Fault.Kind() != "crash" && m.For > 0 && g.below(2) == 0 {
		m.For = g.between(g.unit/2, 3*g.unit)
	}
	return m
}

// unaimed is a fault for any time. Mostly it lasts long enough for a timeout or an election.
func (g *grower) unaimed() (_ faults.Entry, ok bool) {
	var m template
	long := time.Duration(3+g.below(27)) * 100 * time.Millisecond
	splits := slices.ContainsFunc(g.all, func(m template) bool { return m.Fault.Kind() == "partition" })
	switch {
	case splits && len(g.servers) > 0 && g.below(3) == 0:
		return faults.Entry{Fault: g.cutOff(pick(g, g.servers)), For: long}, true
	case len(g.all) > 0:
		m = pick(g, pick(g, g.byKind))
	default:
		m = g.stock()
	}
	if m.Fault == nil {
		return faults.Entry{}, false
	}
	if m.For > 0 && g.below(3) > 0 {
		m.For = long
	}
	return faults.Entry{Fault: faults.Forget(m.Fault), Moment: m.Moment, For: m.For}, true
}

// stock is a plain fault that the model allows, if there is one. It stands for what a planner does with many small ones.
func (g *grower) stock() template {
	if len(g.servers) == 0 || !g.x.whole.inside { // without a model, only the failing run says what may happen
		return template{}
	}
	on, way := faults.On(g.servers[0]), pick(g, []string{faults.In, faults.Out})
	all := []faults.Fault{
		faults.Isolate{Target: on, Clients: g.below(2) == 0},
		faults.Pause{Target: on},
		faults.Hold{Scope: faults.Scope{Target: on, Way: way, Peers: g.servers[1:]}},
		faults.PartitionOneWay{Scope: faults.Scope{Target: on, Way: way}},
		faults.Duplicate{PPM: 300_000},
	}
	if len(g.servers) > 3 {
		all = append(all, faults.Partition{Groups: [][]sim.NodeID{g.servers[:2], g.servers[2:]}})
	}
	if len(g.clients) > 0 {
		all = append(all, faults.Straggler{From: []sim.NodeID{pick(g, g.clients)}, Duplicate: g.below(2) == 0, Count: 1 << g.below(3)}, g.cutOff(g.servers[0]))
	}
	if len(g.messages) > 0 {
		lost := faults.Filter{Type: pick(g, g.messages), To: g.servers[:1]}
		all = append(all, lost, faults.Filter{Type: lost.Type})
	}
	all = slices.DeleteFunc(all, g.isRefused)
	if len(all) == 0 {
		return template{}
	}
	return template{Entry: faults.Entry{Fault: pick(g, all), For: g.between(g.unit/2, 3*g.unit)}, point: point{node: g.servers[0]}}
}

// cutOff separates a server from all others, alone or with one client.
func (g *grower) cutOff(server sim.NodeID) faults.Fault {
	i := g.below(len(g.clients) + 1)
	if i == len(g.clients) {
		return faults.Isolate{Target: faults.On(server)}
	}
	side := []sim.NodeID{server, g.clients[i]}
	rest := slices.DeleteFunc(slices.Concat(g.servers, g.clients), func(id sim.NodeID) bool { return slices.Contains(side, id) })
	return faults.Partition{Groups: [][]sim.NodeID{side, rest}}
}

// after places the fault of a template just after a point.
func (g *grower) after(p point, m template) faults.Entry {
	return faults.Entry{Fault: faults.Rename(m.Fault, g.renaming(m.point, p)), At: (p.at/microsecond + 1) * microsecond, Moment: m.Moment, For: m.For}
}

// renaming permutes the servers so that the node and the leader of one point become those of another.
func (g *grower) renaming(from, to point) func(sim.NodeID) sim.NodeID {
	names, free := map[sim.NodeID]sim.NodeID{}, slices.Clone(g.servers)
	rename := func(old, name sim.NodeID) {
		if i := slices.Index(free, name); i >= 0 && old != 0 && names[old] == 0 {
			names[old], free = name, slices.Delete(free, i, i+1)
		}
	}
	rename(from.node, to.node)
	rename(from.leader, to.leader)
	for _, old := range g.servers {
		if len(free) > 0 {
			rename(old, pick(g, free))
		}
	}
	return func(id sim.NodeID) sim.NodeID { return cmp.Or(names[id], id) }
}

// below draws a number from 0 to n-1.
func (g *grower) below(n int) int {
	g.x.draws++
	return int(sim.Draw(g.x.seed, sim.Identity{Subject: sim.OfPlanner, Name: "grow", K: g.x.draws}) % uint64(n))
}

// between draws a round time, and each doubling of the least is about as likely as any other.
func (g *grower) between(least, most time.Duration) time.Duration {
	const steps = 16
	d := least << g.below(bits.Len64(uint64(most/least))-1)
	d = min(d+d*time.Duration(g.below(steps*3/2))/steps, most)
	return max(d.Truncate(time.Millisecond), time.Millisecond)
}

func pick[T any](g *grower, list []T) T { return list[g.below(len(list))] }

// sorted adds a value to the class of those with its key, or begins a class.
func sorted[T any, K comparable](classes [][]T, x T, key func(T) K) [][]T {
	i := slices.IndexFunc(classes, func(class []T) bool { return key(class[0]) == key(x) })
	if i < 0 {
		return append(classes, []T{x})
	}
	classes[i] = append(classes[i], x)
	return classes
}
