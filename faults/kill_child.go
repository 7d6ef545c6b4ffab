package faults

import (
	"fmt"
	"slices"

	"distsim/internal/guests"
	"distsim/sim"
)

// KillChild sends SIGKILL to a child process of a native program, as the out-of-memory killer does. Examples are a
// backend of PostgreSQL, or a worker of a Python service. The seed picks one of the children whose command line, as ps
// shows it, contains Title. The child's connections close, and its writes that reached the operating system are kept.
// If the node is paused, the child dies when the node resumes.
//
// The fault does not heal: the program must replace the child itself. The program may instead exit within ten seconds,
// which is not a failure. It then starts again after its Restart delay, or after a second if it has none. Planners
// generate the fault only for native servers, and not if the fault model has a minimum downtime.
type KillChild struct {
	Target Target
	Title  string
}

func (KillChild) Kind() Kind       { return "kill_child" }
func (f KillChild) String() string { return spell(f) }

func (f KillChild) tells() string {
	return "a child process of " + people(f.Target.Known()) + " is killed" + either(f.Title == "", "", fmt.Sprintf(" (%.60s)", f.Title))
}

func (f KillChild) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Name("title", &f.Title)
	return f
}

func (f KillChild) otherwise(field string) string {
	return either(field == "title", "any process but the first", "")
}

func (f KillChild) validate() error {
	return firstError(f.Target.required(), checkName("title", f.Title))
}

func (f KillChild) blocked(s *arena) error {
	if len(f.parents(s)) == 0 {
		return reason{text: nodesText(f.Target.Known()) + verb(f.Target, " runs", " run") + " no native program with a child process"}
	}
	return nil
}

func (f KillChild) parents(s *arena) (all []guests.Parent) {
	for _, id := range s.up(f.Target.Known()) {
		if p, ok := s.world.Node(id).(guests.Parent); ok && p.Children() > 0 {
			all = append(all, p)
		}
	}
	return all
}

func (f KillChild) apply(s *arena) func() {
	hit, trace := s.hit(), s.world.Trace()
	struck := len(trace.Struck) - 1
	done := func(title string) {
		if hit == nil {
			return
		}
		if *hit = true; struck >= 0 {
			trace.Struck[struck].Words = KillChild{f.Target, title}.tells()
		}
	}
	pick := sim.Draw(s.world.Seed(), sim.Identity{Subject: sim.OfPlanner, Name: s.name + " child", K: 1})
	for _, p := range f.parents(s) {
		p.KillChild(guests.Kill{Title: f.Title, Pick: int64(pick % million), Done: done})
	}
	return nil
}

func (KillChild) within(m Model) error {
	if m.MinDowntime > 0 {
		return fmt.Errorf("a node may restart soon after it has lost a process, but must stay down for %v", m.MinDowntime)
	}
	return nil
}

func (KillChild) stays()          {}
func (KillChild) serversOnly()    {}
func (KillChild) weaker() []Fault { return nil }

func (KillChild) draw(d *dice) Fault {
	if len(d.natives) == 0 {
		return nil
	}
	return KillChild{Target: On(d.natives[d.below("node", int64(len(d.natives)))])}
}

// killable lists the servers for which planners generate KillChild.
func (m Model) killable(w *sim.World) []sim.NodeID {
	if !w.Internals().Takes().Processes || m.MinDowntime > 0 {
		return nil
	}
	return slices.DeleteFunc(without(w.Servers(), m.Protected), func(id sim.NodeID) bool { return !w.Internals().Guest(uint32(id)).Native() })
}
