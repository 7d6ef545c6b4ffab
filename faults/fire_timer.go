package faults

import (
	"strings"

	"distsim/sim"
)

// FireTimer makes the next timer of a handler fire at once, without moving its clock. With Type, it considers only the
// timers whose key has that type, written as raft/raft.electionDue, raft.electionDue or electionDue. A paused node
// handles the timer when it resumes.
//
// Only a plan can list this fault. It is never generated, and is outside every fault model, since no real clock fires a
// single timer early.
type FireTimer struct {
	Target Target
	Type   string
}

func (FireTimer) Kind() Kind       { return "fire_timer" }
func (f FireTimer) String() string { return spell(f) }

func (f FireTimer) tells() string {
	name := f.Type[strings.LastIndex(f.Type, ".")+1:]
	return either(name == "", "the next timer", "the timer "+name) + " of " + people(f.Target.Known()) + " fires early"
}

func (f FireTimer) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Name("type", &f.Type)
	return f
}

func (FireTimer) otherwise(field string) string { return either(field == "type", "any timer", "") }

func (f FireTimer) validate() error {
	return firstError(f.Target.required(), checkName("type", f.Type))
}

func (f FireTimer) blocked(s *arena) error {
	for _, id := range f.Target.Known() {
		if f.next(s.world, id) >= 0 {
			return nil
		}
	}
	return reason{text: nodesText(f.Target.Known()) + verb(f.Target, " has", " have") + strings.TrimSuffix(" no armed timer "+f.Type, " ")}
}

func (f FireTimer) apply(s *arena) func() {
	for _, id := range f.Target.Known() {
		if i := f.next(s.world, id); i >= 0 {
			s.world.Internals().Expire(uint32(id), i)
		}
	}
	return nil
}

// next is the index of the timer to fire among those of a node, or -1.
func (f FireTimer) next(w *sim.World, id sim.NodeID) int {
	if w.Internals().Guest(uint32(id)) != nil { // its timers are the simulator's, not the program's
		return -1
	}
	best, timers := -1, w.Timers(id)
	for i, t := range timers {
		name := "/" + w.Trace().Names[t.Type].Name
		matches := f.Type == "" || strings.HasSuffix(name, "/"+f.Type) || strings.HasSuffix(name, "."+f.Type)
		if matches && (best < 0 || t.Left < timers[best].Left) {
			best = i
		}
	}
	return best
}

func (FireTimer) stays()             {}
func (FireTimer) within(Model) error { return nil }
func (FireTimer) weaker() []Fault    { return nil }
func (FireTimer) draw(*dice) Fault   { return nil }
