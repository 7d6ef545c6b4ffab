package faults

import (
	"distsim/internal/guests"
	"distsim/sim"
)

// Freeze stops the processes of a guest, as SIGSTOP does, while its operating system still answers. Handshakes
// complete, data is acknowledged and buffered up to the window, and keep-alive probes are answered. So TCP finds
// nothing wrong, unlike with a pause, which stops the whole machine. Timers fire late, and SIGTERM waits.
//
// Healing resumes the processes, unless another fault still freezes them. A crash ends the freeze. A node that is not a
// guest with sockets is paused instead. Planners generate the fault only in worlds that have such guests.
type Freeze struct {
	Target Target
}

func (Freeze) Kind() Kind       { return "freeze" }
func (f Freeze) String() string { return spell(f) }

func (f Freeze) tells() string {
	return verb(f.Target, "the process of ", "the processes of ") + people(f.Target.Known()) + verb(f.Target, " is frozen", " are frozen")
}

func (f Freeze) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	return f
}

func (f Freeze) validate() error        { return f.Target.required() }
func (f Freeze) blocked(s *arena) error { return s.allDown(f.Target.Known()) }

func (f Freeze) apply(s *arena) func() {
	hit := s.hit()
	waited := func() {
		if hit != nil {
			*hit = true
		}
	}
	return onEach(s.up(f.Target.Known()), func(id sim.NodeID) func() {
		if process, ok := s.world.Node(id).(guests.Freezer); ok {
			if thaw := process.Freeze(waited); thaw != nil {
				return thaw
			}
		}
		return s.onEachObserved([]sim.NodeID{id}, func(a sim.Activity) uint64 { return a.Waits }, s.pause)
	})
}

func (f Freeze) stops() Target    { return f.Target }
func (Freeze) within(Model) error { return nil }
func (Freeze) weaker() []Fault    { return nil }
func (Freeze) draw(d *dice) Fault { return Freeze{Target: d.aim(5, 2)} }
