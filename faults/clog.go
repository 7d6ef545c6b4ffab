package faults

import "distsim/sim"

// Clog blocks the network interface of its target, as in FoundationDB's simulator. With
// Way out, messages that the target sends wait there, and are sent on, with normal
// latency, when the clog ends. With Way in, messages to the target wait, and arrive at
// once and in order when the clog ends. Without Way both directions are clogged. The
// process keeps running and does not notice. Messages sent by a clogged node survive
// its crash.
//
// A hold makes messages wait at the end of a link. A clog makes outgoing ones wait at its
// start, so a partition that heals in the meantime does not affect them. Messages from
// the target that are in flight when the clog begins still arrive. Under overlapping
// faults a message waits until all of them have healed.
type Clog struct {
	Target Target
	Way    string
}

func (Clog) Kind() Kind       { return "clog" }
func (f Clog) String() string { return spell(f) }
func (f Clog) tells() string {
	return "messages " + either(f.Way == In, "to ", either(f.Way == Out, "from ", "to and from ")) + people(f.Target.Known()) + " are held"
}

func (f Clog) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Word("way", &f.Way, Out, In)
	return f
}

func (Clog) otherwise(field string) string { return map[string]string{"way": "both ways"}[field] }

func (f Clog) validate() error { return firstError(f.Target.required(), f.scope().check()) }

func (f Clog) scope() Scope { return Scope{Target: f.Target, Way: f.Way} }

func (Clog) blocked(*arena) error { return nil }

func (f Clog) apply(s *arena) func() { return clog(s, f.Target.Known(), f.Way, s.hit()) }

// clog stops the interfaces of some machines.
func clog(s *arena, nodes []sim.NodeID, way string, hit *bool) (end func()) {
	var ends []func()
	if way != In {
		ends = append(ends, s.world.Disturb(sim.LinkRule{From: nodes, Clog: true, Hit: hit}))
	}
	if way != Out {
		ends = append(ends, s.world.Disturb(sim.LinkRule{To: nodes, Hold: true, Hit: hit}))
	}
	return inTurn(ends)
}

func (Clog) within(Model) error { return nil }

func (f Clog) weaker() []Fault {
	if f.Way != "" {
		return nil
	}
	return []Fault{Clog{f.Target, Out}, Clog{f.Target, In}}
}

func (Clog) draw(d *dice) Fault {
	return Clog{d.aim(5, 0), []string{"", Out, In}[d.below("way", 3)]}
}
